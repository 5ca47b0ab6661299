package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.hito.workflow.engine.ModelIncidents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What must hold after every step: no incident, no logged error, and no step of a process that is open twice. */
final class EngineInvariants implements AutoCloseable {

    private final JdbcClient jdbc;
    private final ModelIncidents incidents;
    private final ch.qos.logback.classic.Logger root =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    EngineInvariants(ApplicationContext context) {
        this.jdbc = context.getBean(JdbcClient.class);
        this.incidents = context.getBean(ModelIncidents.class);
        logged.start();
        root.addAppender(logged);
    }

    void check() {
        List<String> errors = List.copyOf(logged.list).stream()
                .filter(it ->
                        it.getLevel().equals(Level.ERROR) && it.getLoggerName().startsWith("org.hito"))
                .map(it -> it.getFormattedMessage() + "\n" + ThrowableProxyUtil.asString(it.getThrowableProxy()))
                .toList();
        logged.list.clear();
        assertThat(errors).as("logged errors").isEmpty();
        assertThat(incidents.open()).as("incidents").isEmpty();
        assertThat(jdbc.sql("""
                                SELECT 'incident at ' || activity_id_ || ': ' || incident_msg_ FROM act_ru_incident
                                UNION ALL SELECT e.act_id_ || ' is open ' || count(*) || ' times' FROM act_ru_execution e
                                WHERE (EXISTS (SELECT 1 FROM act_ru_task t WHERE t.execution_id_ = e.id_)
                                       OR EXISTS (SELECT 1 FROM act_ru_execution called WHERE called.super_exec_ = e.id_))
                                  AND NOT EXISTS (SELECT 1 FROM act_ru_variable v WHERE v.name_ = 'loopCounter' AND v.execution_id_ IN (e.id_, e.parent_id_))
                                GROUP BY e.proc_inst_id_, e.act_id_ HAVING count(*) > 1
                                """).query(String.class).list())
                .as("faults in running processes")
                .isEmpty();
    }

    void checkNoDeadlock() {
        assertThat(jdbc.sql("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()")
                        .query(Long.class)
                        .single())
                .as("deadlocks")
                .isZero();
    }

    @Override
    public void close() {
        root.detachAppender(logged);
    }
}
