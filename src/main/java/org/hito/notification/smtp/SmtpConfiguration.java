package org.hito.notification.smtp;

import java.time.Clock;
import java.util.Objects;
import org.hito.notification.smtp.SmtpDefaults.Login;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.util.StringUtils;

/** Adds Hito's defaults and OAuth 2.0 to the mail sender that Spring Boot builds from {@code spring.mail.*}. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OAuth2Settings.class)
public class SmtpConfiguration {

    @Bean
    @ConditionalOnProperty("spring.mail.host")
    SmtpSender smtpSender(JavaMailSenderImpl server, OAuth2Settings oauth2, Clock clock) {
        return new SmtpSender(server, oauth2.enabled() ? new AccessTokens(oauth2, clock) : null);
    }

    /** A post-processor, so that the defaults also protect the connection that {@code spring.mail.test-connection} opens at startup. */
    @Bean
    @ConditionalOnProperty("spring.mail.host")
    static BeanPostProcessor smtpDefaults(ObjectProvider<OAuth2Settings> oauth2) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof JavaMailSenderImpl server) {
                    configure(server, oauth2.getObject());
                }
                return bean;
            }
        };
    }

    private static void configure(JavaMailSenderImpl server, OAuth2Settings oauth2) {
        Login login = StringUtils.hasLength(server.getPassword()) ? Login.PASSWORD : Login.NONE;
        if (oauth2.enabled()) {
            oauth2.validate(Objects.requireNonNullElse(server.getUsername(), ""));
            // A password that is still configured must never be sent in place of a token.
            server.setPassword(null);
            login = Login.OAUTH2;
        }
        server.setJavaMailProperties(SmtpDefaults.complete(
                server.getJavaMailProperties(),
                SmtpSender.protocol(server),
                Objects.requireNonNullElse(server.getHost(), ""),
                server.getPort(),
                login));
    }
}
