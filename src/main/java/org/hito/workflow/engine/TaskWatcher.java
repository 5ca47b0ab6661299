package org.hito.workflow.engine;

import org.camunda.bpm.engine.delegate.DelegateTask;

/** A listener for every user task that the engine creates or deletes. It is called inside the engine's transaction. */
public interface TaskWatcher {

    void created(DelegateTask task);

    void deleted(DelegateTask task);
}
