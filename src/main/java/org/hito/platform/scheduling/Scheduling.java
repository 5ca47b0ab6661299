package org.hito.platform.scheduling;

import java.time.Duration;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/** Enables {@code @Scheduled} with two thread pools, so that a long backup or comparison never delays mail. */
@Configuration(proxyBeanMethods = false)
public class Scheduling {

    /** The scheduler for short jobs that run every few seconds. Shutdown gives them ten seconds to finish. */
    public static final String FREQUENT = "frequentScheduler";

    /** Takes the place of {@code @EnableScheduling}, which would start the jobs too early. */
    @Bean(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ScheduledJobs scheduledJobs() {
        return new ScheduledJobs();
    }

    /** The default scheduler. Its jobs may take minutes, and shutdown interrupts them. */
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
        return new JobPool("hourly-", 5, Duration.ZERO);
    }

    @Bean(FREQUENT)
    ThreadPoolTaskScheduler frequentScheduler() {
        return new JobPool("frequent-", 3, Duration.ofSeconds(10));
    }
}
