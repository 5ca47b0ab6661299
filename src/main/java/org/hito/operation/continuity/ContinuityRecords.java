package org.hito.operation.continuity;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.initiative.Initiatives;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.problem.StateConflict;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record type of backings (the policies, plans and governments that support an initiative), and the audit event
 * of an initiative's orderly closure.
 */
@Component
class ContinuityRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("backing", "operation_backing")
                .notCompared(
                        "policies and programmes that back an initiative", "Their entries do not identify the row.")
                .readableBy(READERS)
                .searchable(Searchable.of(
                                "backing", "operation_backing it", "it.name", "/initiatives/{it.initiative}/continuity")
                        .dated("it.ends"))
                .events(
                        OperationAuditEvents.BACKING_ADDED,
                        OperationAuditEvents.BACKING_PREPARED,
                        SharedAuditEvents.CLOSED_IN_ORDER)
                .annullable("backing", OperationAuditEvents.BACKING_ANNULLED)
                .processes(READERS, "coming-end")
                .listedOn("/initiatives/{id}/continuity"));
    }

    /** A backing that comes from phase I or from a setting is corrected there. */
    @Bean
    static RowCorrections backingRegister(
            Registers registers,
            Initiatives initiatives,
            BackingPreparations preparations,
            BackingTable table,
            ExpiringBackings expiringBackings) {
        return registers
                .corrections("backing")
                .titledBy("it.name")
                .shownOn("/initiatives/{it.initiative}/continuity")
                .writableBy(row -> preparations
                        .permission(initiatives.get(row.initiative()))
                        .unless(
                                table.of(List.of(row.initiative())).stream()
                                        .anyMatch(it -> it.id().equals(row.id()) && !it.added()),
                                () -> new StateConflict("problem.backing-derived")))
                .beforeAnnul(row -> expiringBackings.cancelTask(row.id()))
                .clearing("operation_coming_end");
    }
}
