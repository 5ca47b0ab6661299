package org.hito.workflow.task;

import java.util.UUID;

/** Somebody has given an open task to a colleague, who is now its assignee. */
public record TaskHandedOver(TaskOpened task, UUID assignee) {}
