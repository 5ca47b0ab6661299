package org.hito.workflow.task;

import java.util.UUID;

/** Published when an open task is handed over to a colleague, who is now its assignee. */
public record TaskHandedOver(TaskOpened task, UUID assignee) {}
