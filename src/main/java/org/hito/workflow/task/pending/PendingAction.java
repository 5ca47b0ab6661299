package org.hito.workflow.task.pending;

import java.util.Map;

/**
 * Something that waits for the current user and is not an engine task. It is shown as a link to the page where it is done.
 *
 * @param key the message key
 * @param args the message's named arguments
 */
public record PendingAction(String key, Map<String, String> args, String path) {

    public PendingAction {
        args = Map.copyOf(args);
    }
}
