package org.hito.creation.importing;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Stores corrections to the history of an imported initiative, and logs the previous values. */
@Component
class ImportCorrections {

    private final InitiativeImportTable importTable;
    private final AuditLog auditLog;

    ImportCorrections(InitiativeImportTable importTable, AuditLog auditLog) {
        this.importTable = importTable;
        this.auditLog = auditLog;
    }

    /**
     * @param launched the previously recorded launch date, or null if it is recorded with its phase
     * @return whether anything changed
     */
    boolean record(UUID id, List<PassedMilestone> before, CorrectArrivalForm form, @Nullable LocalDate launched) {
        Map<Phase, PassedMilestone> reportedByPhase =
                before.stream().collect(Collectors.toMap(PassedMilestone::phase, Function.identity()));
        boolean changed = false;
        for (PassedMilestone now : form.passed()) {
            PassedMilestone was = reportedByPhase.remove(now.phase());
            if (was == null
                    || was.undocumented() != now.undocumented()
                    || !now.day().equals(was.day())
                    || !now.decidedBy().equals(was.decidedBy())) {
                importTable.correct(id, now);
                auditLog.record(
                        was == null
                                ? now.entry(id)
                                : marked(corrected(id, was, now, form.grounds()), now.undocumented()));
                changed = true;
            }
        }
        for (PassedMilestone open : reportedByPhase.values()) {
            auditLog.record(entry(id, SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_OPEN, open)
                    .with("decided", open.day().toString())
                    .with("decidedBy", open.decidedBy())
                    .with("grounds", form.grounds()));
            changed = true;
        }
        if (launched != null && form.launchedOn() != null && !form.launchedOn().equals(launched)) {
            auditLog.record(marked(
                    AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_EARLIER_LAUNCH_CORRECTED)
                            .with("was", launched.toString())
                            .with("launchedOn", form.launchedOn().toString())
                            .with("grounds", form.grounds()),
                    Boolean.TRUE.equals(form.undocumented())));
            changed = true;
        }
        return changed;
    }

    private static AuditEntry marked(AuditEntry entry, boolean undocumented) {
        return undocumented ? entry.with("undocumented", true) : entry;
    }

    private static AuditEntry corrected(UUID id, PassedMilestone was, PassedMilestone now, String grounds) {
        return entry(id, SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED, now)
                .with("was", was.day().toString())
                .with("wasDecidedBy", was.decidedBy())
                .with("decided", now.day().toString())
                .with("decidedBy", now.decidedBy())
                .with("grounds", grounds);
    }

    private static AuditEntry entry(UUID id, String event, PassedMilestone it) {
        return AuditEntry.of(AuditStream.initiative(id), event)
                .with("milestone", it.phase().milestone());
    }
}
