package org.hito.audit;

import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.hito.audit.commit.CachedSigningKey;
import org.hito.platform.ActingUser;
import org.hito.platform.MovableClock;
import org.springframework.jdbc.core.JdbcTemplate;

/** A second instance of the application on the same database, which signs checkpoints with its own key and folder. */
public final class SecondInstance {

    private final Checkpoints checkpoints;
    private final ChainWriter writer;

    public SecondInstance(Path data, DataSource database) {
        this.checkpoints = TamperableAuditLog.copy(data, database);
        this.writer = new ChainWriter(new JdbcTemplate(database), new CachedSigningKey(data));
    }

    public void write(AuditEntry entry) {
        writer.append(List.of(new ChainedAuditLog.Pending(entry, ActingUser.PROCESS, new MovableClock().instant())));
    }

    public void checkpoint() {
        checkpoints.make();
    }
}
