package org.hito.workflow.prefill;

import java.util.UUID;
import tools.jackson.databind.node.ObjectNode;

/** Lets forms carry an initiative's records, as if a form had listed them. Only the initiative's team gets them. */
public interface RecordSource {

    /** What {@code from} calls it. Its title is the message {@code list.source.<name>}. */
    String name();

    /** Its lists, with an id in each row. */
    ObjectNode answers(UUID initiative);
}
