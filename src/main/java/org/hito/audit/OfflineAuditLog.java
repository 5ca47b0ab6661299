package org.hito.audit;

import java.nio.file.Path;
import org.hito.audit.commit.CachedSigningKey;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes to the audit log from a command that runs without the application. The server may be running at the same time. */
public final class OfflineAuditLog {

    private OfflineAuditLog() {}

    /** @param data the installation's data folder. Entries are appended when the transaction on {@code jdbc} commits */
    public static AuditLog open(Path data, JdbcTemplate jdbc, MovableClock clock) {
        return new ChainedAuditLog(
                new CurrentUser(),
                clock,
                new ChainWriter(jdbc, new CachedSigningKey(data)),
                new StreamHeadLog(data),
                entry -> {});
    }
}
