package org.hito.workflow.task;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published when a task opens, in the engine's transaction.
 *
 * @param element its id in the model
 * @param seat set for a seat's task: a ballot, whose round sends the notification, or an opinion
 * @param audience its audience keys: {@code director@<initiative>}, {@code chair@<body>}, {@code seat@<seat>},
 *     {@code person@<person>}
 */
public record TaskOpened(
        String task,
        String process,
        String processInstance,
        String element,
        @Nullable UUID initiative,
        @Nullable UUID seat,
        List<String> audience) {

    /** Whether the task is for one specific person, without substitutes. */
    public boolean inPerson() {
        return Audience.inPerson(audience);
    }
}
