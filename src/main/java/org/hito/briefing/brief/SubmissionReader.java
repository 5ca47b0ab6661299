package org.hito.briefing.brief;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.briefing.brief.Brief.Change;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.jspecify.annotations.Nullable;

/** Extracts the facts for a council member's voting brief from the submitted document of one kind of matter. */
interface SubmissionReader {

    /**
     * @param gaps what the method checks found missing
     * @param risks the most serious first
     * @param consultation selects the consultations of the advisers that concern this submission
     * @param previous null for a first submission, and if the reader is recused from the previous one
     */
    record Facts(
            List<Line> amounts,
            List<Line> gaps,
            List<Line> risks,
            Predicate<OpinionRequest> consultation,
            @Nullable Previous previous) {

        /** For a matter without method checks. */
        Facts(
                List<Line> amounts,
                List<Line> risks,
                Predicate<OpinionRequest> consultation,
                @Nullable Previous previous) {
            this(amounts, List.of(), risks, consultation, previous);
        }
    }

    /** @param answers the council's remarks with the team's answers; empty if the process collects no answers */
    record Previous(UUID item, List<Change> changes, List<Line> answers) {}

    ItemKind kind();

    /** Empty if the item has no such document. Throws if the current user may not read it. */
    Optional<Facts> read(Item item, UUID initiative);
}
