package org.hito.platform.database;

/** Thrown if the included PostgreSQL does not run on this computer, or has no room. That says nothing about the backup that was to be tried. */
public final class NoTemporaryDatabase extends RuntimeException {

    public NoTemporaryDatabase(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
