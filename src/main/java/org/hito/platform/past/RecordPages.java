package org.hito.platform.past;

import java.util.List;

/** Supplies the pages of records, at and below which GET routes can be read as of a date. */
public interface RecordPages {

    /** Paths such as {@code /needs/{id}}. A path without {@code {id}} stands for that one route. */
    List<String> asOfPaths();
}
