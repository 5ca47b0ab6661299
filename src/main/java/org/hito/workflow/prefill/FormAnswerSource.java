package org.hito.workflow.prefill;

import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/** Supplies the stored answers to some of an initiative's forms. */
public interface FormAnswerSource {

    /** The order of a source that stores one form by itself. It comes before the answers of tasks, because the first answer wins. */
    int OWN_FORM = 0;

    /** Returns the newest answers to a form; empty if it was not submitted or another source stores it. */
    Optional<ObjectNode> given(UUID initiative, String form);
}
