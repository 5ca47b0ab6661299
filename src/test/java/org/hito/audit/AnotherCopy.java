package org.hito.audit;

import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.hito.audit.commit.KeptKey;
import org.hito.platform.Actor;
import org.hito.platform.MovableClock;
import org.springframework.jdbc.core.JdbcTemplate;

/** A second instance of the application on the same database, which signs checkpoints with its own key and folder. */
public final class AnotherCopy {

    private final Checkpoints checkpoints;
    private final ChainWriter writer;

    public AnotherCopy(Path data, DataSource database) {
        this.checkpoints = OwnedTrail.copy(data, database);
        this.writer = new ChainWriter(new JdbcTemplate(database), new KeptKey(data));
    }

    public void write(TrailEntry entry) {
        writer.append(List.of(new ChainedTrail.Pending(entry, Actor.PROCESS, new MovableClock().instant())));
    }

    public void checkpoint() {
        checkpoints.make();
    }
}
