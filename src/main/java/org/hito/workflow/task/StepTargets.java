package org.hito.workflow.task;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;

/** A step of a phase that somebody was given is due on its target date, and not with its milestone. */
public interface StepTargets {

    /** The end of the target date of those of these tasks that have one, by task id. */
    Map<String, Instant> targets(Collection<TaskRow> tasks);
}
