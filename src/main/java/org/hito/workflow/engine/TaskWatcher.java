package org.hito.workflow.engine;

import org.camunda.bpm.engine.delegate.DelegateTask;

/** Told of every user task that the engine creates or deletes, inside its transaction. */
public interface TaskWatcher {

    void created(DelegateTask task);

    void deleted(DelegateTask task);
}
