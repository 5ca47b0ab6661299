package org.hito.document;

import java.util.UUID;

/** Knows which page rests on a file; the modules that keep such pages lie above this one. */
public interface FilePlaces {

    /** What files are called among the records that are held against the trail. */
    String RECORD = "file";

    /** Path of a page that lists the file. */
    String page(UUID initiative, String file);
}
