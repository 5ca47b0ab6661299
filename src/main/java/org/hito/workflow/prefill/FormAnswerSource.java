package org.hito.workflow.prefill;

import java.util.Optional;
import java.util.UUID;
import org.hito.form.ListIds;
import tools.jackson.databind.node.ObjectNode;

/** Supplies the stored answers to some of an initiative's forms. */
public interface FormAnswerSource {

    /** The order of a source that stores some forms by itself. It comes before the answers of tasks, because the first answer wins. */
    int OWN_FORM = 0;

    /** Returns the newest answers to a form; empty if it was not submitted or another source stores it. */
    Optional<ObjectNode> given(UUID initiative, String form);

    /** The same, with an id in each row. */
    default Optional<ObjectNode> givenWithRowIds(UUID initiative, String form) {
        return given(initiative, form).map(ListIds.NONE::identify);
    }
}
