package org.hito.workflow.engine;

import java.util.SortedMap;

/** The chamber's own files with which an empty installation starts, unless {@code hito.models-dir} is set. */
public interface InitialModels {

    /** Contents by name, such as {@code bpmn/requests/trip.bpmn}. */
    SortedMap<String, byte[]> files();
}
