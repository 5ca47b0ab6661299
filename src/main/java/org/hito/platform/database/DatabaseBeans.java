package org.hito.platform.database;

import java.util.Map;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.flyway.autoconfigure.FlywayConnectionDetails;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the connection pool, its health check, the two roles and the migrations. */
@Configuration(proxyBeanMethods = false)
class DatabaseBeans {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseBeans.class);

    @Bean
    static FailFastDataSource.Installer failFastDataSource() {
        return new FailFastDataSource.Installer();
    }

    /** Replaces Spring Boot's indicator, which waits for a connection from the pool. */
    @Bean
    HealthIndicator dbHealthIndicator(DatabaseMonitor monitor) {
        return () -> (monitor.check() ? Health.up() : Health.down()).build();
    }

    @Bean
    DatabaseRoles databaseRoles(
            ObjectProvider<JdbcConnectionDetails> application, ObjectProvider<FlywayConnectionDetails> migrations) {
        String user = named(application.getObject().getUsername(), "");
        FlywayConnectionDetails details = migrations.getIfAvailable();
        DatabaseRoles roles = new DatabaseRoles(named(details == null ? null : details.getUsername(), user), user);
        if (!roles.separate()) {
            LOG.warn(
                    "Hito connects to the database as {}, the owner of its tables. Set spring.flyway.user to a separate owner, so that the application cannot change its own audit log.",
                    roles.owner());
        }
        return roles;
    }

    @Bean
    DatabaseOwnerCredentials ownedDatabase(
            JdbcConnectionDetails application,
            ObjectProvider<FlywayConnectionDetails> migrations,
            DatabaseRoles roles) {
        FlywayConnectionDetails owner = migrations.getIfAvailable();
        String url = named(owner == null ? null : owner.getJdbcUrl(), application.getJdbcUrl());
        String password =
                owner == null || owner.getUsername() == null ? application.getPassword() : owner.getPassword();
        return new DatabaseOwnerCredentials(url, roles.owner(), named(password, ""), roles.application());
    }

    private static String named(@Nullable String name, String otherwise) {
        return name == null ? otherwise : name;
    }

    @Bean
    FlywayConfigurationCustomizer appRolePlaceholder(DatabaseRoles roles) {
        return flyway -> flyway.placeholders(Map.of("appRole", roles.application()));
    }

    @Bean
    FlywayMigrationStrategy checkedMigration(JdbcConnectionDetails application, SchemaUpgrade upgrade) {
        return flyway -> {
            DatabaseCheck.of(application);
            DatabaseCheck.of(flyway.getConfiguration().getDataSource());
            upgrade.migrate(flyway);
        };
    }
}
