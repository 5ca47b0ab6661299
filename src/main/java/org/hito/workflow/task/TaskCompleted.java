package org.hito.workflow.task;

/** Published after the process has moved on from a submitted task, in the same transaction. */
public record TaskCompleted(TaskRow task) {}
