package org.hito.organisation.sheet;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.spreadsheet.upload.UploadStore;
import org.springframework.http.HttpStatus;

/** Deletes an uploaded file that has not been imported. */
@CommandRoute(
        name = "discard-import",
        summary = "Delete an uploaded file that has not been imported",
        page = "/actors/imports/{id}/discard",
        api = "DELETE /api/actor-imports/{id}",
        operation = "import_discard",
        status = HttpStatus.NO_CONTENT,
        notice = "actor.import.discarded",
        back = "/actors/imports")
@Irreversible("confirm.discard-import")
class DiscardImport implements ButtonCommand<OrganisationImport, None> {

    private final OrganisationImportLoader imports;
    private final Organisations organisations;
    private final ImportTable table;
    private final UploadStore uploadStore;

    DiscardImport(
            OrganisationImportLoader imports, Organisations organisations, ImportTable table, UploadStore uploadStore) {
        this.imports = imports;
        this.organisations = organisations;
        this.table = table;
        this.uploadStore = uploadStore;
    }

    @Override
    public Permission permission(OrganisationImport file) {
        return organisations.permission();
    }

    @Override
    public None execute(OrganisationImport file) {
        table.lock(file.id());
        OrganisationImport locked = imports.get(file.id());
        OrganisationImportLoader.mustBeOpen(locked);
        table.drop(locked.id());
        uploadStore.delete(locked.file());
        return None.NONE;
    }
}
