package org.hito.workflow.migration;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.workflow.WorkflowAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the record types for migrations of process instances and for the new steps that were waived in them. */
@Component
class MigrationRecords implements RecordDeclaration {

    record InstanceMigrated(UUID id, RunningInstance instance, String name, int version, Instant at) {}

    static final RecordType<InstanceMigrated> INSTANCE = RecordType.<InstanceMigrated>simple(
                    "instance-migration",
                    "engine_migration",
                    it -> it.instance().initiative())
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/diagram/times")
            .events(WorkflowAuditEvents.INITIATIVE_PROCESS_MIGRATED)
            .identifiedBy("migration", InstanceMigrated::id)
            .audited("processInstance", "process", it -> it.instance().id())
            .audited("previousDefinition", "source", it -> it.instance().definition())
            .audited("modelVersion", "version", InstanceMigrated::version)
            .audited("migratedAt", "at", InstanceMigrated::at)
            .logged("name", InstanceMigrated::name)
            .notSearchable("The history of its initiative lists it");

    static final RecordType<StepWaiver> WAIVER = RecordType.simple(
                    "step-waiver", "inbox_waiver", StepWaiver::initiative)
            .readableBy(ReadRule.READERS)
            .listedOn("/initiatives/{id}/migration")
            .events(WorkflowAuditEvents.INITIATIVE_STEP_WAIVED)
            .identifiedBy("stepWaiver", StepWaiver::id)
            .audited("element", "element", StepWaiver::element)
            .audited("name", "step", StepWaiver::step)
            .audited("grounds", "grounds", StepWaiver::grounds)
            .audited("migratedAt", "at", StepWaiver::at)
            .notSearchable("The history of its initiative lists it");

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.withoutTable("review-renewal")
                        .readableBy(ReadRule.TEAM)
                        .events(WorkflowAuditEvents.TASK_ASKED_AGAIN),
                INSTANCE,
                WAIVER);
    }
}
