package org.hito.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Profiles;

/**
 * Generates the demo data once for all test contexts and JVMs, because that takes longer than the rest of the startup.
 * The first context caches the data, and the others wait for it and load the cache.
 */
@Order(Ordered.LOWEST_PRECEDENCE)
class SharedDemonstration implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** The data are generated before the start date, so that they are in the past for every JVM that loads them. */
    private static final Duration LEAD = Duration.ofMinutes(30);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        // a test that configures its own database is left alone
        if (environment.acceptsProfiles(Profiles.of("demo"))
                && FreshDatabase.isUsedBy(environment)
                && environment.getProperty("demo.cached", Boolean.class, true)) {
            try {
                begin(context);
            } catch (IOException | SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static void begin(ConfigurableApplicationContext context) throws IOException, SQLException {
        ConfigurableEnvironment environment = context.getEnvironment();
        String url = environment.getRequiredProperty("spring.datasource.url");
        Path data = Path.of(environment.getRequiredProperty("hito.data-dir"));
        CachedDemonstration kept = CachedDemonstration.current();
        FileChannel turn = kept.lock();
        if (kept.exists()) {
            try (turn;
                    Connection superuser = TestPostgres.asSuperuser(url)) {
                kept.restore(superuser, data);
            }
            return;
        }
        TestClock.runFrom(TestClock.START.minus(LEAD));
        context.addApplicationListener((ApplicationListener<ApplicationReadyEvent>) ready -> {
            try (turn;
                    Connection reader = TestPostgres.asSuperuser(url);
                    Connection superuser = TestPostgres.asSuperuser(url)) {
                kept.save(reader, data);
                TestClock.reset();
                TestClock.applyTo(superuser);
            } catch (IOException | SQLException e) {
                throw new IllegalStateException(e);
            }
        });
        context.addApplicationListener((ApplicationListener<ApplicationFailedEvent>) failed -> close(turn));
    }

    private static void close(FileChannel turn) {
        try {
            turn.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
