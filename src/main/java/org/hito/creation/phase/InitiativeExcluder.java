package org.hito.creation.phase;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.annulment.DependentRecords;
import org.hito.annulment.DependentRecords.Dependent;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Exclusion;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.closure.InitiativeDependents;
import org.hito.initiative.event.InitiativeAnnulled;
import org.hito.initiative.event.MarkedAsTrial;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Excludes an initiative from reports, by annulling it (it was entered by mistake) or by marking it as only a trial. Both
 * close it first, as a withdrawal does.
 */
@Component
public class InitiativeExcluder {

    /** The type of initiatives in the routes below {@code /records}. */
    public static final String TYPE = "initiative";

    private final WithdrawInitiative withdrawal;
    private final LifecycleTransition transition;
    private final Initiatives initiatives;
    private final ObjectProvider<InitiativeDependents> dependents;
    private final Annulments annulments;
    private final AuditLog auditLog;

    InitiativeExcluder(
            WithdrawInitiative withdrawal,
            LifecycleTransition transition,
            Initiatives initiatives,
            ObjectProvider<InitiativeDependents> dependents,
            Annulments annulments,
            AuditLog auditLog) {
        this.withdrawal = withdrawal;
        this.transition = transition;
        this.initiatives = initiatives;
        this.dependents = dependents;
        this.annulments = annulments;
        this.auditLog = auditLog;
    }

    /** Keeps out other changes of the initiative until the transaction ends, and returns its current state. */
    public Initiative lock(UUID initiative) {
        return initiatives.locked(initiative);
    }

    /** Throws {@link DependentRecords} if the initiative has decisions or money. */
    public void requireUnused(UUID initiative) {
        List<Dependent> found = dependents
                .orderedStream()
                .flatMap(it -> it.of(initiative).stream())
                .toList();
        if (!found.isEmpty()) {
            throw new DependentRecords("problem.initiative-has-dependents", found);
        }
    }

    /** Stops at the first kind of record that prevents an annulment. */
    public boolean isUsed(UUID initiative) {
        return dependents.orderedStream().anyMatch(it -> !it.of(initiative).isEmpty());
    }

    public void annul(UUID initiative, String grounds) {
        requireUnused(initiative);
        AuditEntry entry = exclude(initiative, Exclusion.ANNULLED, CreationAuditEvents.INITIATIVE_ANNULLED, grounds);
        annulments.add(TYPE, initiative, grounds, null, entry.with(ExclusionRecords.INITIATIVE, initiative.toString()));
        transition.announce(new InitiativeAnnulled(initiative));
    }

    void markAsTrial(UUID initiative, String grounds) {
        auditLog.record(exclude(initiative, Exclusion.TRIAL, CreationAuditEvents.MARKED_AS_TRIAL, grounds)
                .with("grounds", grounds));
        transition.announce(new MarkedAsTrial(initiative));
    }

    /** Returns the audit entry, which the caller completes and records. */
    private AuditEntry exclude(UUID initiative, Exclusion reason, String event, String grounds) {
        if (initiatives.status(initiative).open()) {
            withdrawal.close(initiative, grounds);
        }
        initiatives.change(initiative, it -> {
            it.exclude(reason);
            return it;
        });
        return AuditEntry.of(AuditStream.initiative(initiative), event).with(ExclusionRecords.REASON, reason.name());
    }
}
