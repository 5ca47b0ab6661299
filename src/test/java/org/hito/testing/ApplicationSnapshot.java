package org.hito.testing;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.util.FileSystemUtils;

/** The database, data folder and in-memory state of a running application, to which it can be returned. */
public final class ApplicationSnapshot {

    /** Caches that are slow to fill and that no restore outdates. Their keys are languages, source texts or the engine's UUIDs. */
    private static final Set<String> PURE_CACHES = Set.of(
            "SearchableMessageSource.plain",
            "SearchableMessageSource.behind",
            "CamundaModels.models",
            "CamundaModels.steps",
            "CamundaModels.ways",
            "CamundaDecisions.parsed",
            "CamundaForms.read",
            "Questionnaires.parsedBySource");

    private final HikariDataSource pool;
    private final PausedJobs jobs;
    private final String template;
    private final Path data;
    private final Path savedData;
    private final BeanSnapshot beans;

    public ApplicationSnapshot(ApplicationContext context) throws SQLException, IOException {
        pool = context.getBean(DataSource.class).unwrap(HikariDataSource.class);
        jobs = context.getBean(PausedJobs.class);
        data = Path.of(context.getEnvironment().getRequiredProperty("hito.data-dir"));
        savedData = Path.of(data + "-snapshot");
        beans = new BeanSnapshot(
                context.getBeansOfType(Object.class, false, false).values(), PURE_CACHES);
        pool.getHikariPoolMXBean().softEvictConnections();
        template = TestPostgres.saveAsTemplate(pool.getJdbcUrl());
        replace(savedData, data);
    }

    public void restore() throws SQLException, IOException, InterruptedException {
        jobs.awaitIdle();
        pool.getHikariPoolMXBean().softEvictConnections();
        TestPostgres.recreate(pool.getJdbcUrl(), template);
        beans.restore();
        replace(data, savedData);
    }

    /** Keeps file permissions, because key files are readable by their owner only. */
    private static void replace(Path target, Path source) throws IOException {
        FileSystemUtils.deleteRecursively(target);
        try (Stream<Path> files = Files.walk(Files.createDirectories(source))) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
