package org.hito.workflow.task;

import java.util.Set;
import java.util.UUID;

/**
 * Published when an open task is cancelled, gets another form or passes to other people, while its draft still exists.
 *
 * @param remaining the people who keep the task, and with it a draft that they saved
 */
public record TaskWithdrawn(TaskRow task, Set<UUID> remaining) {}
