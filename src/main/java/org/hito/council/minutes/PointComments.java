package org.hito.council.minutes;

import java.util.List;

/** Supplies the members' comments on an agenda item in draft minutes, for the page on which that item is edited. */
public interface PointComments {

    /** The view objects for the template. */
    List<?> on(DraftPoint point);
}
