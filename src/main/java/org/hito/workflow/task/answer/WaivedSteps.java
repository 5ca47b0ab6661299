package org.hito.workflow.task.answer;

import java.time.Instant;
import java.util.List;

/** Supplies the process steps that were waived instead of done, for the record with a given business key. */
public interface WaivedSteps {

    record Waived(String step, String grounds, Instant at) {}

    /** Oldest first. */
    List<Waived> about(String businessKey);
}
