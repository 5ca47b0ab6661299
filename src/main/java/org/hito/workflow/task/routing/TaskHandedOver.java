package org.hito.workflow.task.routing;

import java.util.UUID;
import org.hito.workflow.task.TaskOpened;

/** Published when an open task is handed over to a colleague, who is now its assignee. */
public record TaskHandedOver(TaskOpened task, UUID assignee) {}
