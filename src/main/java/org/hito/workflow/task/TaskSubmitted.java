package org.hito.workflow.task;

/** Published after a task's answers are stored and before the process moves on. A listener may still reject the submission. */
public record TaskSubmitted(TaskRow task) {}
