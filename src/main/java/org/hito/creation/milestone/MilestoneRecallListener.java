package org.hito.creation.milestone;

import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.matter.Recallable;
import org.hito.creation.CreationAuditEvents;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.initiative.Initiatives;
import org.springframework.stereotype.Component;

/**
 * Reopens a phase when the director recalls (takes back) its milestone from the council's vote. A milestone that is before
 * the council for a second decision cannot be recalled.
 */
@Component
class MilestoneRecallListener implements Recallable {

    private final FrozenDossiers frozen;
    private final Initiatives initiatives;
    private final AuditLog auditLog;

    MilestoneRecallListener(FrozenDossiers frozen, Initiatives initiatives, AuditLog auditLog) {
        this.frozen = frozen;
        this.initiatives = initiatives;
        this.auditLog = auditLog;
    }

    @Override
    public boolean covers(Item item) {
        return item.kind() == ItemKind.MILESTONE
                && item.supersedes() == null
                && frozen.ofItem(item.id()).isPresent();
    }

    @Override
    public void recalled(Item item, String grounds) {
        FrozenDossier dossier = frozen.ofItem(item.id()).orElseThrow();
        initiatives.change(dossier.initiative(), it -> {
            it.recall(dossier.phase());
            return it;
        });
        auditLog.record(
                AuditEntry.of(AuditStream.initiative(dossier.initiative()), CreationAuditEvents.MILESTONE_RECALLED)
                        .with("milestone", dossier.phase().milestone())
                        .with("round", dossier.round())
                        .with("item", item.id().toString())
                        .with("grounds", grounds));
    }
}
