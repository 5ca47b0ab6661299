package org.hito.platform.startup;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.Profiles;
import org.springframework.util.StringUtils;

/**
 * Activates the {@code demo} profile if neither a database nor a profile is configured. It binds a demo to the loopback
 * address, because the demo passwords are public. Runs after the configuration is read; explicit settings take precedence.
 */
public class DemoByDefault implements EnvironmentPostProcessor, Ordered {

    static final String PROFILE = "demo";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (environment.getActiveProfiles().length == 0 && !hasExternalDatabase(environment)) {
            environment.addActiveProfile(PROFILE);
        }
        if (environment.acceptsProfiles(Profiles.of(PROFILE))) {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource("hitoDemo", Map.of("server.address", "127.0.0.1")));
        }
    }

    /** Whether an external database is configured, in which case the embedded one is not used. */
    public static boolean hasExternalDatabase(Environment environment) {
        return StringUtils.hasText(environment.getProperty("spring.datasource.url"));
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }
}
