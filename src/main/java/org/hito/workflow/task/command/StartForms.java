package org.hito.workflow.task.command;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.platform.CurrentUser;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.engine.StartableProcess;
import org.hito.workflow.task.Audience;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.validation.RequestModel;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Starts a chamber-defined process from its submitted start form. The form is stored as a completed task, so that
 * conditions, the audit log and exports for auditors treat its answers like all others.
 */
@Component
public class StartForms {

    private final TaskTable table;
    private final TaskForms forms;
    private final DeployedForms deployed;
    private final Processes processes;
    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    StartForms(
            TaskTable table,
            TaskForms forms,
            DeployedForms deployed,
            Processes processes,
            JdbcClient jdbc,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.forms = forms;
        this.deployed = deployed;
        this.processes = processes;
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    public TaskForms.PreparedForm blank(StartableProcess process, UUID initiative) {
        return forms.withEarlierAnswers(
                deployed.of(process.definition(), process.form()),
                FormPrefill.NONE,
                JsonNodeFactory.instance.objectNode(),
                new StartFormSubject(initiative, null).choosing(process.key()));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void start(StartableProcess process, String businessKey, UUID initiative, FormInput validated) {
        UUID person = currentUser.person();
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        // The first gateway reads the answers, so they are stored before the instance has an id.
        TaskRow row = new TaskRow(
                UUID.randomUUID().toString(),
                process.key(),
                process.definition(),
                "",
                businessKey,
                process.startEvent(),
                process.form(),
                initiative,
                null,
                null,
                null,
                now,
                null,
                TaskRow.State.OPEN,
                false,
                null,
                null,
                TaskRow.Routing.STANDARD,
                null,
                process.key(),
                null);
        table.insert(row, List.of(Audience.key(Audience.NAMED, person)));
        table.markDone(
                row.id(),
                person,
                now,
                UUID.randomUUID(),
                validated.form().form(),
                validated.data().toString(),
                validated.form().idsOf(validated.data()));
        auditLog.record(CompleteTask.entry(row, validated.form(), validated.accepted(), now));
        processes.start(
                process.key(),
                businessKey,
                Map.of("initiativeId", initiative.toString(), RequestModel.RETURNED, false));
        jdbc.sql("UPDATE inbox_task SET process_instance = ? WHERE id = ?")
                .params(processes.node(process.key(), businessKey).orElseThrow().id(), row.id())
                .update();
    }
}
