package org.hito.platform.startup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Logs unknown {@code hito.*} settings and registers them as the bean {@link UnknownSettings}. It runs before any bean is created,
 * so the warning also appears when the mistake makes the start fail.
 */
public class UnknownSettingsCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger LOG = LoggerFactory.getLogger(UnknownSettingsCheck.class);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        UnknownSettings unknown = UnknownSettings.in(context.getEnvironment(), KnownSettings.load(context));
        unknown.all()
                .forEach(it -> LOG.warn(
                        "The setting {} is unknown and has no effect. The nearest known setting is {}.",
                        it.name(),
                        it.nearest()));
        context.getBeanFactory().registerSingleton("unknownSettings", unknown);
    }
}
