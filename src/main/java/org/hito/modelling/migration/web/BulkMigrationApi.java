package org.hito.modelling.migration.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.UUID;
import org.hito.modelling.migration.BulkMigrationItem;
import org.hito.modelling.migration.BulkMigrationProgress;
import org.hito.modelling.migration.BulkMigrationQueue;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoint that reports the progress of migrating all initiatives from one model release to the active one,
 * for administrators and auditors.
 */
@RestController
class BulkMigrationApi {

    record BulkMigration(
            BulkMigrationProgress progress,
            List<BulkMigrationItem> items,
            @Nullable String next) {}

    private final ModelReleases releases;
    private final BulkMigrationQueue queue;

    BulkMigrationApi(ModelReleases releases, BulkMigrationQueue queue) {
        this.releases = releases;
        this.queue = queue;
    }

    @GetMapping("/api/model-releases/{id}/migration")
    @Operation(summary = "Show the progress and the results of the latest bulk migration from this release")
    BulkMigration status(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID source = releases.visible(id).id();
        BulkMigrationProgress progress = queue.progress(source);
        PageOf<BulkMigrationItem> page = queue.items(source, after, PageLimit.of(limit));
        return new BulkMigration(progress, page.items(), page.next());
    }
}
