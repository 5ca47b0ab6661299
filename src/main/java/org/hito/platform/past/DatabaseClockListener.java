package org.hito.platform.past;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import javax.sql.DataSource;
import org.hito.platform.MovableClock;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Passes the application's time to the database while the clock is fixed, so that row history uses that time. The clock may
 * move within a transaction, as it does while demo data are generated.
 */
@Component
class DatabaseClockListener implements TransactionExecutionListener {

    private final MovableClock clock;
    private final DataSource source;

    DatabaseClockListener(MovableClock clock, DataSource source) {
        this.clock = clock;
        this.source = source;
        clock.addListener(moment -> {
            if (TransactionSynchronizationManager.isActualTransactionActive()) {
                sendTime(moment);
            }
        });
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        Instant moment = clock.standing();
        if (moment != null && failure == null && !transaction.isReadOnly()) {
            sendTime(moment);
        }
    }

    private void sendTime(@Nullable Instant moment) {
        Connection connection = DataSourceUtils.getConnection(source);
        try (PreparedStatement statement =
                connection.unwrap(Connection.class).prepareStatement("SELECT set_config('hito.now', ?, true)")) {
            statement.setString(1, moment == null ? "" : moment.toString());
            statement.execute();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        } finally {
            DataSourceUtils.releaseConnection(connection, source);
        }
    }
}
