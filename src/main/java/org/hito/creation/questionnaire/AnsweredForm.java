package org.hito.creation.questionnaire;

import java.util.Set;
import org.hito.form.FormSchema;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.PageState;
import tools.jackson.databind.node.ObjectNode;

/**
 * A step's form as its page shows it.
 *
 * @param finished whether the step is done or waived, so that no more answers are expected
 */
record AnsweredForm(FormSchema schema, ObjectNode answers, Set<String> carriedRows, boolean finished) {

    static AnsweredForm of(FormSchema schema, Draft draft, boolean finished) {
        return new AnsweredForm(schema, draft.shown(), PageState.opening(draft).origins(), finished);
    }
}
