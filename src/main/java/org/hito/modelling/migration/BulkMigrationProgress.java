package org.hito.modelling.migration;

import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * How many initiatives of a bulk migration are in each {@link BulkMigrationItem.State state}. All are zero before the first rehearsal
 * (dry run).
 */
@Schema(name = "BulkProgress")
public record BulkMigrationProgress(int pending, int ready, int queued, int migrated, int blocked) {

    public int total() {
        return waiting() + ready + migrated + blocked;
    }

    public int waiting() {
        return pending + queued;
    }

    Permission idle() {
        return Permission.granted().unless(waiting() > 0, () -> StateConflict.harmless("problem.migration.running"));
    }
}
