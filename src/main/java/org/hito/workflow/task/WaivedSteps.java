package org.hito.workflow.task;

import java.time.Instant;
import java.util.List;

/** Supplies the steps of a record that were waived instead of done. */
public interface WaivedSteps {

    record Waived(String step, String grounds, Instant at) {}

    /** Oldest first. */
    List<Waived> about(String businessKey);
}
