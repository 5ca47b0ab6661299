package org.hito.workflow.engine;

import java.util.List;

/** Problems in the active regional models that did not stop the start. */
public interface RegionProblems {

    /** @param detail the element, what is wrong and how to fix it, in the reader's language */
    record Problem(String file, String detail) {}

    List<Problem> problems();
}
