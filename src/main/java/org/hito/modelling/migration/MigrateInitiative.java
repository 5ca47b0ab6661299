package org.hito.modelling.migration;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.workflow.migration.SkippedSteps;
import org.jspecify.annotations.Nullable;

/** Migrates an initiative's running process instances to the active model release. */
@CommandRoute(
        name = "migrate-initiative",
        summary = "Migrate an initiative to the active release",
        page = "/initiatives/{id}/migration",
        notice = "migration.done",
        errors = CommandRoute.Errors.ALL)
public class MigrateInitiative
        implements InputCommand<MigrationSubject, MigrateInitiative.MigrationRequest, MigrationReport> {

    /**
     * @param release the id of the active release
     * @param skipped CATCH_UP or WAIVE
     * @param fingerprint optional, from the rehearsal
     */
    public record MigrationRequest(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String release,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String grounds,

            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String skipped,

            @Nullable String fingerprint) {}

    private final Migrations migrations;

    MigrateInitiative(Migrations migrations) {
        this.migrations = migrations;
    }

    @Override
    public Permission permission(MigrationSubject subject) {
        return subject.permission();
    }

    @Override
    public MigrationReport execute(MigrationSubject subject, MigrationRequest input, InputCheck check) {
        String release = check.text("release", input.release(), Migrations.ID_LENGTH);
        String grounds = check.grounds(input.grounds());
        SkippedSteps skipped = check.choice("skipped", input.skipped(), SkippedSteps.values());
        check.validate();
        return migrations.migrate(subject.id(), Ids.of(release), skipped, grounds, input.fingerprint());
    }
}
