package org.hito.workflow.migration;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.migration.MigrationInstruction;
import org.camunda.bpm.engine.migration.MigrationInstructionBuilder;
import org.camunda.bpm.engine.migration.MigrationPlanBuilder;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.hito.audit.AuditLog;
import org.hito.platform.sql.Rows;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.StuckJobs;
import org.hito.workflow.history.HistoryValues;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Switches one process instance to the latest version of its BPMN model with Camunda's migration API. It then corrects
 * the instance's timers and writes the change to the audit log.
 */
@Component
class DefinitionSwitch {

    record Job(String id, String element, boolean failed) {}

    private final RuntimeService runtime;
    private final ManagementService management;
    private final StuckJobs stuck;
    private final Models models;
    private final AuditLog auditLog;
    private final AuditLog.EngineHistory history;
    private final JdbcClient jdbc;
    private final Clock clock;

    DefinitionSwitch(
            RuntimeService runtime,
            ManagementService management,
            StuckJobs stuck,
            Models models,
            AuditLog auditLog,
            AuditLog.EngineHistory history,
            JdbcClient jdbc,
            Clock clock) {
        this.runtime = runtime;
        this.management = management;
        this.stuck = stuck;
        this.models = models;
        this.auditLog = auditLog;
        this.history = history;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** The ids of the elements that both definitions have, with the same type and in the same scope. */
    Set<String> mappedElements(RunningInstance instance) {
        return runtime
                .createMigrationPlan(instance.definition(), instance.latest())
                .mapEqualActivities()
                .build()
                .getInstructions()
                .stream()
                .map(MigrationInstruction::getSourceActivityId)
                .collect(Collectors.toSet());
    }

    /** @return the ids of the timer events that were added, removed or set again */
    Set<String> execute(RunningInstance instance, Set<String> mapped, FlowGraph source, FlowGraph target) {
        Predicate<String> changed = element -> !timer(source, element).equals(timer(target, element));
        MigrationPlanBuilder plan = runtime.createMigrationPlan(instance.definition(), instance.latest());
        for (String element : mapped) {
            MigrationInstructionBuilder instruction = plan.mapActivities(element, element);
            if (changed.test(element)) {
                instruction.updateEventTrigger();
            }
        }
        List<Job> before = jobs(instance);
        runtime.newMigration(plan.build()).processInstanceIds(instance.id()).execute();
        record(instance);

        Set<String> timers = before.stream().map(Job::element).collect(Collectors.toCollection(TreeSet::new));
        for (Job job : jobs(instance)) {
            if (mapped.contains(job.element()) && !timers.contains(job.element())) {
                // The engine has recreated a timer that had already fired.
                management.deleteJob(job.id());
            } else if (job.failed()) {
                stuck.retry(job.id());
            } else {
                timers.add(job.element());
            }
        }
        timers.removeIf(changed.negate());
        return timers;
    }

    private static List<String> timer(FlowGraph graph, String element) {
        return graph.find(element).stream()
                .flatMap(it -> it.getChildElementsByType(TimerEventDefinition.class).stream())
                .map(it -> it.getTextContent().strip())
                .toList();
    }

    private List<Job> jobs(RunningInstance instance) {
        return jdbc.sql("""
                        SELECT j.id_ AS id, d.act_id_ AS element, j.retries_ = 0 AS failed
                        FROM act_ru_job j JOIN act_ru_jobdef d ON d.id_ = j.job_def_id_ WHERE j.process_instance_id_ = ?
                        """).param(instance.id()).query(Rows.of(Job.class)).list();
    }

    private void record(RunningInstance instance) {
        int version = models.version(instance.latest());
        var row = new MigrationRecords.InstanceMigrated(
                UUID.randomUUID(),
                instance,
                models.name(instance.process(), LocaleContextHolder.getLocale()),
                version,
                clock.instant().truncatedTo(ChronoUnit.MICROS));
        jdbc.sql(
                        "INSERT INTO engine_migration (id, initiative, process, source, version, at) VALUES (?, ?, ?, ?, ?, ?)")
                .params(
                        row.id(),
                        instance.initiative(),
                        instance.id(),
                        instance.definition(),
                        version,
                        Timestamp.from(row.at()))
                .update();
        auditLog.record(MigrationRecords.INSTANCE.entry(WorkflowAuditEvents.INITIATIVE_PROCESS_MIGRATED, row));
        history.attach(HistoryValues.migrated(instance.root(), instance.id(), instance.latest(), version));
    }
}
