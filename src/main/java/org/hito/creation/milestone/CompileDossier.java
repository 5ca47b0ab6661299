package org.hito.creation.milestone;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.matter.OpenItem;
import org.hito.creation.dossier.DossierContent;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.gap.RecheckGaps;
import org.hito.creation.phase.NotifyDelay;
import org.hito.creation.phase.Reopening;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.CanonicalJson;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Submits a milestone for approval: freezes its dossier (the answers of the phase's forms) with a hash, and puts it to the
 * deciding council.
 */
@Component
public class CompileDossier {

    private final Initiatives initiatives;
    private final DossierContent content;
    private final FrozenDossiers frozen;
    private final MilestoneItemTexts milestoneItemTexts;
    private final ParticipantRegister register;
    private final OpenItem openItem;
    private final NotifyDelay delay;
    private final AuditLog auditLog;
    private final Clock clock;
    private final RecheckGaps recheck;

    CompileDossier(
            Initiatives initiatives,
            DossierContent content,
            FrozenDossiers frozen,
            MilestoneItemTexts milestoneItemTexts,
            ParticipantRegister register,
            OpenItem openItem,
            NotifyDelay delay,
            AuditLog auditLog,
            Clock clock,
            RecheckGaps recheck) {
        this.initiatives = initiatives;
        this.content = content;
        this.frozen = frozen;
        this.milestoneItemTexts = milestoneItemTexts;
        this.register = register;
        this.openItem = openItem;
        this.delay = delay;
        this.auditLog = auditLog;
        this.clock = clock;
        this.recheck = recheck;
    }

    /** Returns the id of the new matter. */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID execute(UUID id, Phase phase) {
        // A chamber's steps may lie between the director's submission and this moment.
        recheck.withoutMoving(id, phase);
        Initiative initiative = initiatives.change(id, it -> {
            it.submit(phase);
            return it;
        });
        return submitted(initiative, phase, null, null);
    }

    /**
     * Resubmits a milestone because a condition of its approval lapsed, and returns the id of the new matter.
     *
     * @param approved the matter whose approval remains valid until the new decision
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public UUID resubmit(Reopening reopening, UUID approved) {
        Initiative initiative = initiatives.change(reopening.initiative(), it -> {
            it.reopen(reopening.phase());
            return it;
        });
        return submitted(initiative, reopening.phase(), reopening, approved);
    }

    private UUID submitted(
            Initiative initiative, Phase phase, @Nullable Reopening reopening, @Nullable UUID supersedes) {
        UUID id = initiative.id();
        int round = initiative.milestone(phase).round();
        ObjectNode compiled =
                reopening == null ? content.of(initiative, phase, round) : content.unchanged(initiative, phase, round);
        String canonical = CanonicalJson.of(compiled);
        String sha256 = DigestUtils.sha256Hex(canonical);
        String text = milestoneItemTexts.of(compiled);
        if (reopening != null) {
            text = milestoneItemTexts.reopened(reopening) + "\n" + text;
        }
        UUID item = openItem.execute(question(initiative, phase, round, sha256, text, supersedes));
        delay.submitted(id, phase);
        Instant now = clock.instant();
        frozen.freeze(new FrozenDossier(UUID.randomUUID(), id, phase, round, item, canonical, sha256, now));
        auditLog.record(AuditEntry.of(AuditStream.initiative(id), SharedAuditEvents.INITIATIVE_MILESTONE_SUBMITTED)
                .with("milestone", phase.milestone())
                .with("phase", phase.name())
                .with("round", round)
                .with("item", item.toString())
                .with("sha256", sha256)
                .with("submittedAt", now.toString()));
        return item;
    }

    private Question question(
            Initiative initiative, Phase phase, int round, String sha256, String text, @Nullable UUID supersedes) {
        if (initiative.body() == null) {
            throw new StateConflict("problem.no-deciding-body");
        }
        String href = "/initiatives/%s/dossier?phase=%s&round=%d".formatted(initiative.id(), phase, round);
        return new Question(
                initiative.body(),
                MatterType.MILESTONE,
                initiative.id(),
                phase,
                initiative.id(),
                round,
                milestoneItemTexts.title(initiative, phase),
                text,
                List.of(new ItemDocument(milestoneItemTexts.documentName(phase, round), href, sha256)),
                register.firmNames(initiative.id()),
                initiative.directing(),
                supersedes,
                null,
                false,
                false);
    }
}
