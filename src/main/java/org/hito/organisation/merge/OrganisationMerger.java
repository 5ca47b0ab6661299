package org.hito.organisation.merge;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.enrolment.MergeEnrolments;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationLocks;
import org.hito.organisation.register.Organisations;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Merges two organisations. The records of both stay, and references to the merged one lead to the survivor. */
@Component
public class OrganisationMerger {

    private final Organisations organisations;
    private final MergeTable table;
    private final MergeEnrolments enrolments;
    private final AuditLog auditLog;
    private final OrganisationLocks organisationLocks;

    OrganisationMerger(
            Organisations organisations,
            MergeTable table,
            MergeEnrolments enrolments,
            AuditLog auditLog,
            OrganisationLocks organisationLocks) {
        this.organisations = organisations;
        this.table = table;
        this.enrolments = enrolments;
        this.auditLog = auditLog;
        this.organisationLocks = organisationLocks;
    }

    /**
     * @param taken the fields that the survivor takes from the other one
     * @param primary the primary initiative, if together they participate in two and none was declared
     */
    @Transactional
    public Organisation execute(
            UUID survivorId, UUID mergedId, Set<MergeField> taken, @Nullable UUID primary, String grounds) {
        if (survivorId.equals(mergedId)) {
            throw new BadInput("problem.merge-itself");
        }
        table.lock(survivorId, mergedId);
        organisationLocks.lockInitiatives(survivorId, mergedId);
        Organisation survivor = living(survivorId);
        Organisation merged = living(mergedId);
        Organisation after = MergeField.merged(survivor, merged, taken);
        List<UUID> initiatives = table.initiatives(mergedId);
        enrolments.beforeMerge(mergedId, survivorId, primary);
        Map<String, Integer> moved = moved(mergedId, survivorId);
        organisations.merged(merged, survivor, after, initiatives);
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, OrganisationAuditEvents.ORGANISATIONS_MERGED)
                .with("organisation", survivorId.toString())
                .with("merged", mergedId.toString())
                .with("name", merged.name())
                .with("survivor", after.name())
                .with("mergedFacts", Organisations.facts(merged))
                .changed("facts", Organisations.facts(survivor), Organisations.facts(after))
                .with("moved", moved)
                .with("grounds", grounds));
        Map<UUID, String> called = table.namesByInitiative(survivorId);
        for (UUID initiative : initiatives) {
            auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OrganisationAuditEvents.MERGED)
                    .with("organisation", survivorId.toString())
                    .with("merged", mergedId.toString())
                    .with("name", merged.name())
                    .with("survivor", after.name())
                    .with("called", called.get(initiative)));
        }
        return after;
    }

    private Organisation living(UUID id) {
        Organisation organisation = organisations.get(id);
        if (organisations.mergedInto(id).isPresent()) {
            throw StateConflict.harmless("problem.merged-already", organisation.name());
        }
        return organisation;
    }

    private Map<String, Integer> moved(UUID merged, UUID survivor) {
        try {
            return table.move(merged, survivor);
        } catch (DuplicateKeyException both) {
            throw new StateConflict("problem.merge-both");
        }
    }
}
