package org.hito.creation.questionnaire;

import java.util.Set;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import tools.jackson.databind.node.ObjectNode;

/**
 * A step's form with what the team has written in it.
 *
 * @param drafted the top-level keys whose answers are only in a draft
 * @param finished whether the step is done or waived, so that no more answers are expected
 */
record AnsweredForm(FormSchema schema, ObjectNode answers, Set<String> drafted, boolean finished) {

    boolean isDraft(FormField field) {
        return drafted.contains(field.path().split("\\.", -1)[0]);
    }
}
