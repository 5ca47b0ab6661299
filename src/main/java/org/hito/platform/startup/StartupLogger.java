package org.hito.platform.startup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/** Logs immediately that Hito is starting, because on a slow machine the next log line takes minutes. */
public class StartupLogger implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(StartupLogger.class);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        LOG.info("Hito is starting (version: {}). This can take a few minutes", ProgramVersion.current());
    }

    /** Runs after {@link EarlySettingsCheck} and {@link PortCheck}, which fail fast. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 2;
    }
}
