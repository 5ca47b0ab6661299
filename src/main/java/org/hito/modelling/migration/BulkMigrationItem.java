package org.hito.modelling.migration;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.UUID;
import org.hito.workflow.migration.MigrationChange;

/** The state of one initiative in a bulk migration of running processes to the active model release. */
@Schema(name = "BulkItem")
public record BulkMigrationItem(UUID initiative, String name, State state, List<MigrationChange> changes) {

    public enum State {
        /** Waits for its rehearsal. */
        PENDING,
        READY,
        /** Waits for its migration. */
        QUEUED,
        MIGRATED,
        BLOCKED
    }

    public long skippedSteps() {
        return MigrationReport.of(changes).skippedSteps();
    }
}
