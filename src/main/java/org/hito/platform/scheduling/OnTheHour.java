package org.hito.platform.scheduling;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.scheduling.annotation.Scheduled;

/** Runs a method after startup and then at every full hour, so that whatever ends with a day ends at midnight. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Scheduled(initialDelay = 0)
@Scheduled(cron = "@hourly", zone = "UTC")
public @interface OnTheHour {}
