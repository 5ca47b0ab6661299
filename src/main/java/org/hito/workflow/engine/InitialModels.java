package org.hito.workflow.engine;

import java.util.SortedMap;

/** Supplies the customised models and forms that a new installation deploys first, unless {@code hito.models-dir} is set. */
public interface InitialModels {

    /** Contents by name, such as {@code bpmn/requests/trip.bpmn}. */
    SortedMap<String, byte[]> files();
}
