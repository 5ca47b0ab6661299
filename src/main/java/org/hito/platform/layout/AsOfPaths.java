package org.hito.platform.layout;

/**
 * Says whether a URL path supports the parameter {@code ?at=}, which shows data as of a past date. All paths are without a
 * query string.
 */
public interface AsOfPaths {

    /** The parameter with the date, for pages and the API alike. */
    String AT = "at";

    /** Whether the path can be read as of a date. */
    boolean isAsOf(String path);

    /** Whether the path gives the same answer on every date. */
    boolean isTimeless(String path);
}
