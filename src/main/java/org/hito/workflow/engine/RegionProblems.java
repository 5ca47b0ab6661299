package org.hito.workflow.engine;

import java.util.List;

/** Supplies the problems in the chamber's active customised models that were not serious enough to prevent startup. */
public interface RegionProblems {

    /** @param detail the element, what is wrong and how to fix it, in the reader's language */
    record Problem(String file, String detail) {}

    List<Problem> problems();
}
