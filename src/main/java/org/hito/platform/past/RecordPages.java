package org.hito.platform.past;

import java.util.List;

/** Supplies the URL paths of record pages. GET routes at and below these paths can show data as of a past date. */
public interface RecordPages {

    /** Paths such as {@code /needs/{id}}. A path without {@code {id}} matches only that route. */
    List<String> asOfPaths();
}
