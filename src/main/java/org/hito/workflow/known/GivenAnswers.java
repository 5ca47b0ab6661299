package org.hito.workflow.known;

import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/** Whoever keeps the answers to some forms of an initiative. */
public interface GivenAnswers {

    /** The newest answers to a form, empty if it was not filled in or is kept elsewhere. */
    Optional<ObjectNode> given(UUID initiative, String form);
}
