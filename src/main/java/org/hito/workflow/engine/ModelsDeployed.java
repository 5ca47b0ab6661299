package org.hito.workflow.engine;

/**
 * The event published after the models are deployed, at each startup and each activation of a release, in the same
 * transaction. It does not imply that the files have changed.
 */
public record ModelsDeployed() {}
