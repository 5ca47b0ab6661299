package org.hito.council.minutes.comment;

import java.util.List;
import org.hito.council.minutes.DraftPoint;

/** Supplies the members' comments on an agenda item in draft minutes, for the page on which that item is edited. */
public interface PointComments {

    /** The view objects for the template. */
    List<?> on(DraftPoint point);
}
