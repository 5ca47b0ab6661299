package org.hito.workflow.draft;

import org.hito.command.EntityTags;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Keeps a request that is not merged into a shared draft from deleting other people's answers unseen. */
@Component
public class DraftGuard {

    private final EntityTags tags;
    private final CurrentUser currentUser;
    private final PlausibilityWarnings warnings;

    DraftGuard(EntityTags tags, CurrentUser currentUser, PlausibilityWarnings warnings) {
        this.tags = tags;
        this.currentUser = currentUser;
        this.warnings = warnings;
    }

    /** Call it under the draft's lock, after {@code If-Match} has been checked. A current tag shows that the draft was read. */
    public void requireSeen(Draft stored, Draft replacement) {
        DraftLoss loss = DraftLoss.of(stored, replacement, currentUser.person());
        if (!loss.readable().isEmpty() && !tags.namesVersion()) {
            throw StateConflict.harmless("problem.draft-of-colleague", String.join(", ", loss.readable()));
        }
        if (!loss.unreadable().isEmpty()) {
            warnings.raise("DRAFT_TEXT_DISCARDED", String.join(", ", loss.unreadable()));
        }
    }
}
