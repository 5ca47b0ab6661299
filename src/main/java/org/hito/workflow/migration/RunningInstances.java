package org.hito.workflow.migration;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the running process instances of initiatives, for migrating them to new models. Requests (runs of
 * chamber-defined processes) are left out, because they are never migrated.
 */
@Component
public class RunningInstances {

    private static final String FROM = """
             FROM act_ru_variable v
              JOIN act_ru_execution e ON e.id_ = v.execution_id_ AND e.parent_id_ IS NULL AND v.name_ = 'initiativeId'
              JOIN act_re_procdef d ON d.id_ = e.proc_def_id_
              JOIN act_ru_execution root ON root.id_ = coalesce(e.root_proc_inst_id_, e.id_)
              JOIN act_re_procdef rd ON rd.id_ = root.proc_def_id_ AND rd.key_ = ANY (?)
            """;

    /** Any other process that nobody calls is a request. Requests finish on their own release, with all that they call. */
    private static final String[] SHIPPED = TaskAssignment.STANDARD.toArray(String[]::new);

    public record Usage(String process, String definition, String deployment, List<UUID> initiatives) {}

    private final JdbcClient jdbc;

    RunningInstances(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The process versions on which initiatives have work in progress, apart from open votes. */
    public List<Usage> usage() {
        return jdbc.sql(
                        "SELECT d.key_ AS process, d.id_ AS definition, d.deployment_id_ AS deployment, array_agg(v.text_) AS initiatives"
                                + FROM + "WHERE d.key_ <> ALL (?) GROUP BY d.id_")
                .param(SHIPPED)
                .param(RunningInstance.VOTES.toArray(String[]::new))
                .query(Rows.of(Usage.class))
                .list();
    }

    /** The deployments that the initiative's work follows, apart from open votes. */
    public Set<String> deployments(UUID initiative) {
        return jdbc.sql("SELECT d.deployment_id_" + FROM + "WHERE v.text_ = ? AND d.key_ <> ALL (?)")
                .param(SHIPPED)
                .params(initiative.toString(), RunningInstance.VOTES.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    /** The initiatives with work on one of these deployments, apart from open votes. */
    public Set<UUID> initiativesOn(Collection<String> deployments) {
        return jdbc.sql("SELECT DISTINCT v.text_::uuid" + FROM
                        + "WHERE d.deployment_id_ = ANY (?) AND d.key_ <> ALL (?)")
                .param(SHIPPED)
                .param(deployments.toArray(String[]::new))
                .param(RunningInstance.VOTES.toArray(String[]::new))
                .query(UUID.class)
                .set();
    }

    /** The ids of the initiative's instances, apart from open votes. */
    Set<String> ids(UUID initiative) {
        return jdbc.sql("SELECT e.id_" + FROM + "WHERE v.text_ = ? AND d.key_ <> ALL (?)")
                .param(SHIPPED)
                .params(initiative.toString(), RunningInstance.VOTES.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    /** Callers come before the instances that they called, because a called instance may end during its migration. */
    List<RunningInstance> outdated(UUID initiative) {
        return jdbc.sql(
                        "SELECT e.id_ AS id, e.root_proc_inst_id_ AS root, v.text_::uuid AS initiative, d.key_ AS process, d.id_ AS definition,"
                                + " e.business_key_ AS business_key, newest.id_ AS latest, e.suspension_state_ = 2 AS suspended"
                                + FROM
                                + """
                                  CROSS JOIN LATERAL (SELECT id_ FROM act_re_procdef WHERE key_ = d.key_ ORDER BY version_ DESC LIMIT 1) newest
                                  LEFT JOIN act_ru_execution caller ON caller.id_ = e.super_exec_
                                WHERE v.text_ = ? AND newest.id_ <> d.id_
                                ORDER BY caller.proc_inst_id_ <> e.root_proc_inst_id_ NULLS FIRST, e.id_
                                """)
                .param(SHIPPED)
                .param(initiative.toString())
                .query(Rows.of(RunningInstance.class))
                .list();
    }
}
