package org.hito.initiative.document;

import java.util.stream.Stream;

/**
 * Tells the search where the ids of the files stand that a rule opens to councils and advisers. It checks only those files for
 * them, because each check takes several statements. A missing declaration hides results and exposes nothing.
 */
public interface FileNamingTexts {

    /** Queries that each select one text column, for the initiative {@code :owner}. */
    Stream<String> namingTexts();
}
