package org.hito.workflow.correction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.form.FormSchema;
import org.hito.form.ListIds;
import org.hito.workflow.task.answer.FormEntry;
import tools.jackson.databind.node.ObjectNode;

/**
 * Published when a user corrects a submitted form. It precedes the effects of the new answers, so that listeners can carry
 * over the effects of the old ones.
 *
 * @param sentIds those that a page sent for the new rows
 */
public record AnswersCorrected(FormEntry before, FormSchema schema, ObjectNode after, String grounds, ListIds sentIds) {

    /** The old answers, with ids in the lists whose new rows have some. Rows of other lists correspond by position. */
    public ObjectNode identifiedBefore() {
        Map<String, List<String>> ids =
                new HashMap<>(ListIds.of(before.withRowIds()).byList());
        ids.keySet().retainAll(sentIds.byList().keySet());
        return new ListIds(ids).applyTo(before.data());
    }

    public ObjectNode identifiedAfter() {
        return sentIds.applyTo(after);
    }
}
