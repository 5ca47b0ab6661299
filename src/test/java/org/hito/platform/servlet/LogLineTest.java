package org.hito.platform.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.web.context.support.ServletRequestHandledEvent;

/** Checks that each log line has its time and user. */
@HitoTest
class LogLineTest {

    @Autowired
    Environment environment;

    @Autowired
    ConfigurableApplicationContext context;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void logLineHasTheTimeInTheCommunityZoneAndTheUsername() {
        UserLogContext.put("directora");
        try {
            assertThat(line()).startsWith("2026-12-31 22:04:05-05:00 WARN  directora El disco se llena");
        } finally {
            UserLogContext.clear();
        }
        assertThat(line()).startsWith("2026-12-31 22:04:05-05:00 WARN  - El disco se llena");
    }

    @Test
    void mdcHoldsTheUsernameOnlyDuringTheRequest() throws Exception {
        Map<String, String> named = new HashMap<>();
        ApplicationListener<ServletRequestHandledEvent> handled =
                event -> named.put(event.getRequestUrl(), String.valueOf(MDC.get("person")));
        context.addApplicationListener(handled);
        try {
            mvc.perform(get("/me").with(as.visitor("director")));
            mvc.perform(get("/api/me").with(as.person("auditor")));
            mvc.perform(get("/sign-in"));
        } finally {
            context.removeApplicationListener(handled);
        }

        assertThat(named).isEqualTo(Map.of("/me", "director", "/api/me", "auditor", "/sign-in", "null"));
        assertThat(MDC.get("person")).isNull();
    }

    private String line() {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        LoggingEvent event = new LoggingEvent("", logs.getLogger("test"), Level.WARN, "El disco se llena", null, null);
        event.setInstant(Instant.parse("2027-01-01T03:04:05Z"));
        PatternLayout layout = new PatternLayout();
        layout.setContext(logs);
        layout.setPattern(environment.getRequiredProperty("logging.pattern.console"));
        layout.start();
        return layout.doLayout(event);
    }
}
