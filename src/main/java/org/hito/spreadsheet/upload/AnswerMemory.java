package org.hito.spreadsheet.upload;

import java.util.Optional;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;

/** Supplies the answers of earlier imports for a file with the same layout. */
public interface AnswerMemory {

    /** Empty if the layout is new. */
    Optional<Answers> recall(Mapping proposed);

    /** Whether the user must see the columns again, although the recalled answers leave no question open. */
    default boolean needsReview(Mapping proposed, Mapping recalled) {
        return false;
    }

    /** Called with the answers that the user has chosen for a preview. */
    default void previewed(Mapping mapping) {}
}
