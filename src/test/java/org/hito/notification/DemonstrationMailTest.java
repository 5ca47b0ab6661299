package org.hito.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import org.hito.notification.smtp.SmtpConfiguration;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.PublicUrl;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Checks that the demonstration sends no mail unless a mail server is configured. */
class DemonstrationMailTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues("hito.community=Comunidad")
            .withInitializer(context -> context.getEnvironment().setActiveProfiles("demo"))
            .withBean(Clock.class, Clock::systemUTC)
            .withConfiguration(AutoConfigurations.of(MailSenderAutoConfiguration.class))
            .withUserConfiguration(Doors.class);

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(NotificationSettings.class)
    @Import({
        CommunityProfile.class,
        PublicUrl.class,
        DemoMailTransport.class,
        SmtpMailTransport.class,
        SmtpConfiguration.class
    })
    static class Doors {}

    @Test
    void withoutAServerMailsAreOnlyShown() {
        application.run(context ->
                assertThat(context).hasSingleBean(MailTransport.class).hasSingleBean(DemoMailTransport.class));
    }

    @Test
    void withAMailHostTheSmtpTransportIsUsed() {
        application
                .withPropertyValues("spring.mail.host=127.0.0.1")
                .run(context ->
                        assertThat(context).hasSingleBean(MailTransport.class).hasSingleBean(SmtpMailTransport.class));
    }
}
