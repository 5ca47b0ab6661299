package org.hito.workflow.prefill;

import java.util.Optional;
import java.util.UUID;
import org.hito.form.SourceValues;
import tools.jackson.databind.node.ObjectNode;

/** Supplies what a team has written in a step that it has not completed. */
public interface DraftAnswerSource {

    /**
     * The drafted answers with an id in each row. Empty if there is no draft, or the current user is not in the team.
     *
     * @param offeredIn the form that will offer them
     */
    Optional<ObjectNode> drafted(UUID initiative, String form, String offeredIn);

    /** What the sources of that draft said when it was stored. */
    SourceValues sources(UUID initiative, String form, String offeredIn);

    /** Whether the steps of this group are submitted together, so that one's draft is the source of another. */
    boolean areSubmittedTogether(String partOf);
}
