package org.hito.platform.database;

/** Thrown if the included PostgreSQL does not run on this computer. That says nothing about the backup that was to be tried. */
public final class NoTemporaryDatabase extends RuntimeException {

    NoTemporaryDatabase(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
