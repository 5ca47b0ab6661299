package org.hito.workflow.engine;

import java.sql.Timestamp;
import java.time.Duration;
import org.camunda.bpm.engine.impl.cmd.ExecuteJobsCmd;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.lock.WaitLimit;
import org.hito.platform.problem.Busy;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Takes the lock of a job's initiative before the engine loads the job's executions. If the initiative stays in use, the
 * job is postponed. It loses no retry, and its thread is free for the jobs of other initiatives.
 */
class JobLocks extends CommandInterceptor {

    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final Duration POSTPONEMENT = Duration.ofSeconds(2);

    private static final String INITIATIVE = """
            SELECT CAST(v.text_ AS uuid) FROM act_ru_job j
            JOIN act_ru_variable v ON v.proc_inst_id_ IN (j.process_instance_id_, j.root_proc_inst_id_)
            WHERE j.id_ = :id AND v.name_ = 'initiativeId' AND v.text_ ~ '^[0-9a-f-]{36}$'
            UNION ALL
            SELECT t.initiative FROM act_ru_job j
            JOIN act_ru_task e ON e.proc_inst_id_ = j.process_instance_id_ JOIN inbox_task t ON t.id = e.id_
            WHERE j.id_ = :id AND t.initiative IS NOT NULL
            """;

    /** The engine is configured before these beans exist. */
    private final ListableBeanFactory beans;

    JobLocks(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    @SuppressWarnings("NullAway") // A job's command returns null.
    public <T> T execute(Command<T> command) {
        if (!(command instanceof ExecuteJobsCmd)) {
            return next.execute(command);
        }
        String job = String.valueOf(new DirectFieldAccessor(command).getPropertyValue("jobId"));
        Runnable locked = () -> beans.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            beans.getBean(InitiativeLocks.class).lockOwner(INITIATIVE, job);
            next.execute(command);
        });
        if (Context.getJobExecutorContext() == null) {
            // Somebody runs the job by hand, and waits for it.
            locked.run();
            return null;
        }
        try {
            WaitLimit.during(WAIT, locked);
        } catch (Busy inUse) {
            postpone(job);
        }
        return null;
    }

    /** A job that the other transaction is changing is left alone. The engine takes it up when its own lock lapses. */
    private void postpone(String job) {
        beans.getBean(JdbcClient.class)
                .sql("""
                        UPDATE act_ru_job SET lock_owner_ = NULL, lock_exp_time_ = NULL, duedate_ = ?, rev_ = rev_ + 1
                        WHERE id_ IN (SELECT id_ FROM act_ru_job WHERE id_ = ? FOR UPDATE SKIP LOCKED)
                        """)
                .params(Timestamp.from(ClockUtil.getCurrentTime().toInstant().plus(POSTPONEMENT)), job)
                .update();
    }
}
