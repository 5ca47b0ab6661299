package org.hito.testing;

import java.net.URL;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Gives each Spring test context its own database and data folder. This initializer must run first, or the application
 * would start its embedded database server in {@code ./data}.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class FreshDatabase implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String SETTINGS = "hitoTest";
    private static final String URL = "spring.datasource.url";

    private static final AtomicInteger CONTEXTS = new AtomicInteger();

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        TestPostgres.Database database = TestPostgres.fresh();
        String folder = "target/test-data/" + ProcessHandle.current().pid() + "-" + CONTEXTS.incrementAndGet();
        String jobs = context.getEnvironment().getProperty("hito.test.jobs", "false");
        TestPropertyValues.of("hito.webhooks.scheduled=" + jobs).applyTo(context);
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        SETTINGS,
                        Map.of(
                                URL,
                                database.url(),
                                "spring.datasource.username",
                                database.application(),
                                "spring.datasource.password",
                                database.applicationPassword(),
                                "spring.datasource.hikari.minimum-idle",
                                0,
                                "spring.flyway.url",
                                database.url(),
                                "spring.flyway.user",
                                database.owner(),
                                "spring.flyway.password",
                                database.ownerPassword(),
                                "camunda.bpm.job-execution.enabled",
                                jobs,
                                "hito.mail.scheduled",
                                jobs,
                                "hito.data-dir",
                                folder)));
    }

    /** Whether the environment uses this database. A test may configure another one. */
    static boolean isUsedBy(ConfigurableEnvironment environment) {
        PropertySource<?> own = environment.getPropertySources().get(SETTINGS);
        return own != null && Objects.equals(own.getProperty(URL), environment.getProperty(URL));
    }
}
