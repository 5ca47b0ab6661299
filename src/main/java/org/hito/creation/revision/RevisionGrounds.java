package org.hito.creation.revision;

import java.util.Objects;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.idempotency.Idempotency;
import org.hito.workflow.task.command.TextDrafts;
import org.hito.workflow.task.command.TextDrafts.TextDraft;
import org.springframework.stereotype.Component;

/** Keeps the director's draft of the reason for a revision, until she submits or discards the revision. */
@Component
public class RevisionGrounds {

    private final TextDrafts drafts;
    private final InitiativeAccess access;
    private final Initiatives initiatives;

    RevisionGrounds(TextDrafts drafts, InitiativeAccess access, Initiatives initiatives) {
        this.drafts = drafts;
        this.access = access;
        this.initiatives = initiatives;
    }

    /** Identifies the text with which a page began, or which it last saved. */
    public static String base(String text) {
        return DigestUtils.sha256Hex(text.replace("\r\n", "\n"));
    }

    public Permission permission(StrategyRevision revision) {
        Initiative initiative = initiatives.get(revision.initiative());
        return access.permission(initiative, TeamRole.DIRECTOR).and(revision.editable(initiative));
    }

    /** The caller checks the {@link #permission}. */
    public Optional<TextDraft> find(StrategyRevision revision) {
        return drafts.find(SubmitRevision.NAME, revision.id());
    }

    /** The caller checks the {@link #permission}. */
    public void save(StrategyRevision revision, String text) {
        drafts.save(SubmitRevision.NAME, revision.id(), text);
    }

    /**
     * Saves what a page has sent. A page in which nothing was typed leaves the draft alone, because another tab may have written it.
     *
     * @return the page's next {@link #base}
     */
    public String saveFromPage(StrategyRevision revision, Target page) {
        String text = Objects.toString(page.parameter("grounds"), "");
        String base = base(text);
        if (!base.equals(page.parameter("_base"))) {
            Idempotency.preparing(() -> {
                save(revision, text);
                return text;
            });
        }
        return base;
    }

    void drop(StrategyRevision revision) {
        drafts.drop(SubmitRevision.NAME, revision.id());
    }
}
