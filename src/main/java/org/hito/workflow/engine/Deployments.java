package org.hito.workflow.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the engine's deployments. Each contains all shipped files and all of the chamber's own. */
@Component
public class Deployments {

    /** Every deployment adds a version of this process. Unlike deployment times, versions neither tie nor go backwards. */
    private static final String ORDERED = """
            SELECT p.id_ AS id, coalesce(p.source_, '') AS hash, p.deploy_time_ AS at
            FROM act_re_deployment p JOIN act_re_procdef d ON d.deployment_id_ = p.id_
            WHERE p.name_ = ? AND d.key_ = 'initiative-lifecycle' ORDER BY d.version_
            """;

    public record Deployed(String id, String hash, Instant at) {}

    private final JdbcClient jdbc;
    private final RepositoryService repository;

    Deployments(JdbcClient jdbc, RepositoryService repository) {
        this.jdbc = jdbc;
        this.repository = repository;
    }

    /** The oldest first. */
    public List<Deployed> all() {
        return jdbc.sql(ORDERED)
                .param(ModelDeployment.NAME)
                .query(Rows.of(Deployed.class))
                .list();
    }

    /** The deployment that new processes use. Empty only before the first start. */
    public Optional<Deployed> latest() {
        return jdbc.sql(ORDERED + "DESC LIMIT 1")
                .param(ModelDeployment.NAME)
                .query(Rows.of(Deployed.class))
                .optional();
    }

    public SortedMap<String, byte[]> ownFiles(String deployment) {
        return DeployedRegionFiles.files(repository, deployment);
    }

    /** Keeps every instance of Hito from deploying until the current transaction ends. */
    public void lock() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('workflow.deployment'))")
                .query()
                .singleRow();
    }
}
