package org.hito.workflow.engine;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One deployed version of a chamber-defined BPMN process that users start by submitting a form.
 *
 * @param starters the roles and group keys that may start it
 */
public record StartableProcess(String key, String definition, String startEvent, String form, List<String> starters) {

    /** Published in the transaction in which an instance reaches its end. It names the last end event that has a name. */
    public record Ended(String businessKey, @Nullable String endEvent) {}
}
