package org.hito.workflow.engine;

/**
 * Marks a Spring bean that expressions in BPMN models may call by its name. The delegates in {@code process} packages
 * are callable without this marker.
 */
public interface ModelBean {}
