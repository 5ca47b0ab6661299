package org.hito.council.minutes;

import java.util.List;

/** Supplies the comments that the page for editing a point shows above its form. */
public interface PointComments {

    /** The view objects for the template. */
    List<?> on(DraftPoint point);
}
