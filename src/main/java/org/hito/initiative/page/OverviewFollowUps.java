package org.hito.initiative.page;

import java.util.List;
import org.hito.initiative.Initiative;

/** Lets a module list follow-up work on the overview of an initiative. */
public interface OverviewFollowUps {

    /** The title and the note are in the reader's language. */
    record Line(String title, String note, String path) {}

    /** Called for an open initiative that the reader sees. Returns no line if nothing is pending. */
    List<Line> linesFor(Initiative initiative);
}
