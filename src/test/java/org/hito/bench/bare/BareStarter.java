package org.hito.bench.bare;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * A minimal Spring Boot application with only Camunda and an embedded PostgreSQL server. The benchmarks compare Hito's
 * startup time with it.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class BareStarter {

    /** @param args the port, and a data folder that the first start creates and later starts reuse */
    public static void main(String[] args) throws IOException {
        File folder = new File(args[1]);
        // stops with this process, through its own shutdown hook
        EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setOverrideWorkingDirectory(new File(folder, "programs"))
                .setDataDirectory(new File(folder, "data"))
                .setCleanDataDirectory(false)
                .start();
        SpringApplication application = new SpringApplication(BareStarter.class);
        application.setDefaultProperties(Map.of(
                "server.port", args[0],
                "server.address", "127.0.0.1",
                "spring.datasource.url", server.getJdbcUrl("postgres", "postgres"),
                "spring.flyway.enabled", "false",
                "camunda.bpm.auto-deployment-enabled", "false",
                "camunda.bpm.authorization.enabled", "false",
                "spring.config.location", "optional:classpath:/nothing/"));
        // otherwise both hooks run at once, and the engine waits half a minute for a server that is gone
        application.setRegisterShutdownHook(false);
        application.run();
    }
}
