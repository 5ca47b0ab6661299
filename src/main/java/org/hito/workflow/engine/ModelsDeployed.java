package org.hito.workflow.engine;

/** Published at each start and activation, in its transaction. It does not imply that the files have changed. */
public record ModelsDeployed() {}
