package org.hito.modelling.migration;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/**
 * Does a dry run of migrating an initiative's running processes to the active model release, and reports what would
 * change. Only an audit entry is stored.
 */
@CommandRoute(
        name = "rehearse-migration",
        summary = "Rehearse the migration of an initiative to the active release",
        page = "/initiatives/{id}/migration/rehearsal",
        customPage = true,
        transactional = false)
public class RehearseMigration
        implements InputCommand<MigrationSubject, RehearseMigration.RehearsalRequest, MigrationReport> {

    /** @param release the id of the active release */
    public record RehearsalRequest(@Nullable String release) {}

    private final Migrations migrations;

    RehearseMigration(Migrations migrations) {
        this.migrations = migrations;
    }

    @Override
    public Permission permission(MigrationSubject subject) {
        return subject.permission();
    }

    @Override
    public MigrationReport execute(MigrationSubject subject, RehearsalRequest input, InputCheck check) {
        String release = check.text("release", input.release(), Migrations.ID_LENGTH);
        check.validate();
        return migrations.rehearse(subject.id(), Ids.of(release));
    }
}
