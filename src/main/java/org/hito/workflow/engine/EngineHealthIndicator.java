package org.hito.workflow.engine;

import org.camunda.bpm.engine.ManagementService;
import org.hito.platform.database.DatabaseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Reports the engine as healthy if it can read its tables. The Camunda starter's own indicators do not exist on Spring Boot
 * 4.
 */
@Component
class EngineHealthIndicator implements HealthIndicator {

    private static final Logger LOG = LoggerFactory.getLogger(EngineHealthIndicator.class);

    private final ManagementService management;
    private final DatabaseMonitor database;

    EngineHealthIndicator(ManagementService management, DatabaseMonitor database) {
        this.management = management;
        this.database = database;
    }

    @Override
    public Health health() {
        try {
            boolean up = database.check() && management.getProperties().containsKey("schema.version");
            return (up ? Health.up() : Health.down()).build();
        } catch (RuntimeException e) {
            LOG.warn("The engine failed its health check", e);
            return Health.down().build();
        }
    }
}
