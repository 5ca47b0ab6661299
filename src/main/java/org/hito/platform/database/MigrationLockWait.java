package org.hito.platform.database;

import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lets a migration wait for its locks. With a single database role, it runs on the pool, whose {@code lock_timeout} is short. */
@Component
class MigrationLockWait implements Callback {

    @Override
    public boolean supports(Event event, @Nullable Context context) {
        return event == Event.BEFORE_EACH_MIGRATE;
    }

    @Override
    public boolean canHandleInTransaction(Event event, Context context) {
        return true;
    }

    @Override
    public void handle(Event event, Context context) {
        try (Statement statement = context.getConnection().createStatement()) {
            statement.execute("SET LOCAL lock_timeout = 0");
        } catch (SQLException e) {
            throw new IllegalStateException("The lock timeout of a migration could not be set", e);
        }
    }

    @Override
    public String getCallbackName() {
        return "lock wait";
    }
}
