package org.hito.workflow.prefill;

import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/** Supplies the stored answers to some of an initiative's forms. */
public interface FormAnswerSource {

    /** Returns the newest answers to a form; empty if it was not submitted or another source stores it. */
    Optional<ObjectNode> given(UUID initiative, String form);
}
