package org.hito.workflow.engine;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import org.camunda.bpm.engine.HistoryService;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Moves the history of ended processes from the engine's tables to compact ones, which need a fraction of the space.
 * {@code engine_process} and {@code engine_step} return the same data before and after.
 */
@Component
public class ProcessHistoryArchiver {

    private final JdbcClient jdbc;
    private final HistoryService history;

    ProcessHistoryArchiver(JdbcClient jdbc, HistoryService history) {
        this.jdbc = jdbc;
        this.history = history;
    }

    /**
     * Archives the processes that ended longest ago, in one transaction. Does nothing while another instance is archiving.
     *
     * @return how many were archived
     */
    @Transactional
    public int archive(Instant endedBefore, int most) {
        boolean alone = jdbc.sql("SELECT pg_try_advisory_xact_lock(hashtext('engine.ended'))")
                .query(Boolean.class)
                .single();
        List<String> ended = alone ? ended(endedBefore, most) : List.of();
        if (!ended.isEmpty()) {
            copyToArchive(ended.toArray(String[]::new));
            history.deleteHistoricProcessInstances(ended);
        }
        return ended.size();
    }

    private List<String> ended(Instant before, int most) {
        return jdbc.sql("SELECT id_ FROM act_hi_procinst WHERE end_time_ < ? ORDER BY end_time_, id_ LIMIT ?")
                .params(Timestamp.from(before), most)
                .query(String.class)
                .list();
    }

    private void copyToArchive(String[] processes) {
        jdbc.sql("""
                        INSERT INTO engine_kept_process (id, key, definition, about, root, caller, state, begun, ended)
                        SELECT id_, proc_def_key_, proc_def_id_, business_key_, root_proc_inst_id_, super_process_instance_id_, state_, start_time_, end_time_
                        FROM act_hi_procinst WHERE id_ = ANY (?)
                        """).param(processes).update();
        // Ordered by process, so that the steps of one diagram are stored together.
        jdbc.sql("""
                        INSERT INTO engine_kept_step (reached, gone, number, state, id, process, key, element, type, called)
                        SELECT start_time_, end_time_, sequence_counter_, act_inst_state_, right(id_, 36)::uuid, proc_inst_id_, proc_def_key_, act_id_,
                          act_type_, call_proc_inst_id_
                        FROM act_hi_actinst WHERE proc_inst_id_ = ANY (?) ORDER BY proc_inst_id_, start_time_, sequence_counter_, id_
                        """).param(processes).update();
    }
}
