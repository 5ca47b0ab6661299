package org.hito.platform.startup;

import java.time.ZoneId;
import java.util.TimeZone;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Sets the JVM's default time zone to UTC. The engine stores timestamps without a zone, so they would change meaning after a
 * move to a machine in another zone.
 */
public class UtcZoneInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {

    private static final ZoneId OF_MACHINE = ZoneId.systemDefault();

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }

    /** The machine's original time zone. */
    public static ZoneId ofMachine() {
        return OF_MACHINE;
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }
}
