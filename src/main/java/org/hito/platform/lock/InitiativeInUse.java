package org.hito.platform.lock;

import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.dao.CannotAcquireLockException;

/** Ends a transaction that needs the lock of an initiative which another one has. */
public final class InitiativeInUse extends CannotAcquireLockException {

    /** PostgreSQL's {@code lock_timeout} has ended the wait for a row, or for a lock that initiatives share. */
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private final UUID initiative;

    InitiativeInUse(UUID initiative) {
        super("Another transaction is changing initiative " + initiative);
        this.initiative = initiative;
    }

    UUID initiative() {
        return initiative;
    }

    /** Whether one attempt at a transaction failed only because a lock was in use. */
    public static boolean isCausedByLock(Throwable failure) {
        return causes(failure)
                .anyMatch(it -> it instanceof InitiativeInUse
                        || it instanceof SQLException sql && LOCK_NOT_AVAILABLE.equals(sql.getSQLState()));
    }

    static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
