package org.hito.platform.database;

import org.hito.platform.startup.DemoByDefault;
import org.springframework.boot.flyway.autoconfigure.FlywayConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Configures the embedded database, which is used when no external database is configured. */
@Configuration(proxyBeanMethods = false)
@Conditional(EmbeddedDatabaseBeans.NoDatabaseConfigured.class)
class EmbeddedDatabaseBeans {

    @Bean
    EmbeddedDatabase embeddedDatabase(StartingDatabase starting) {
        return starting.take();
    }

    @Bean
    JdbcConnectionDetails jdbcConnectionDetails(EmbeddedDatabase database) {
        return connection(database, EmbeddedDatabase.APPLICATION).forApplication();
    }

    @Bean
    FlywayConnectionDetails flywayConnectionDetails(EmbeddedDatabase database) {
        return connection(database, EmbeddedDatabase.OWNER).forMigrations();
    }

    private static EmbeddedDatabaseConnection connection(EmbeddedDatabase database, String user) {
        return new EmbeddedDatabaseConnection(database.url(EmbeddedDatabase.DATABASE), user, database.password(user));
    }

    static class NoDatabaseConfigured implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !DemoByDefault.hasExternalDatabase(context.getEnvironment());
        }
    }
}
