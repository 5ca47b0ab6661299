package org.hito.modelling.migration;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.migration.SkippedSteps;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * Starts migrating the initiatives that run on a given model release to the active one. It queues those whose rehearsal
 * (dry run) succeeded.
 */
@CommandRoute(
        name = "start-bulk-migration",
        summary = "Start migrating the rehearsed initiatives on this release to the active one",
        page = "/model-releases/{id}/migration",
        back = "/model-releases/{id}/migration",
        status = HttpStatus.ACCEPTED,
        errors = CommandRoute.Errors.ALL)
public class StartBulkMigration
        implements InputCommand<ModelRelease, StartBulkMigration.BulkMigrationRequest, BulkMigrationProgress> {

    /** @param skipped CATCH_UP or WAIVE */
    public record BulkMigrationRequest(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String grounds,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String skipped) {}

    private final BulkMigrationQueue queue;
    private final ModelReleases releases;
    private final People people;
    private final AuditLog auditLog;

    StartBulkMigration(BulkMigrationQueue queue, ModelReleases releases, People people, AuditLog auditLog) {
        this.queue = queue;
        this.releases = releases;
        this.people = people;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(ModelRelease source) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Permission precondition(ModelRelease source) {
        BulkMigrationProgress progress = queue.progress(source.id());
        return progress.idle()
                .unless(progress.ready() == 0, () -> StateConflict.harmless("problem.migration.not-rehearsed"));
    }

    @Override
    public BulkMigrationProgress execute(ModelRelease source, BulkMigrationRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        SkippedSteps skipped = check.choice("skipped", input.skipped(), SkippedSteps.values());
        check.validate();
        int count = queue.queueMigrations(
                source.id(),
                releases.active().id(),
                skipped,
                grounds,
                people.current().id());
        if (count == 0) {
            throw StateConflict.harmless("problem.migration.not-active");
        }
        auditLog.record(MigrationEvents.entry(AuditStream.SYSTEM, ModellingAuditEvents.MODEL_MIGRATION_STARTED, source)
                .with("count", count)
                .with("grounds", grounds));
        return queue.progress(source.id());
    }
}
