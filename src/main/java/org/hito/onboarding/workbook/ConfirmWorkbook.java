package org.hito.onboarding.workbook;

import java.util.Objects;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Confirms the import of an existing initiative from an uploaded workbook, and discards the upload. It reads the files
 * before it opens its own transaction.
 */
@CommandRoute(
        name = "confirm-workbook",
        summary = "Import an uploaded workbook of an existing initiative; 409 if it has errors",
        page = "/imports/initiative/{id}/confirm",
        api = "POST /api/workbook-imports/{id}/confirm",
        status = HttpStatus.CREATED,
        notice = "past.imported",
        errors = CommandRoute.Errors.ALL,
        transactional = false)
class ConfirmWorkbook implements ButtonCommand<Upload, WorkbookImports.ImportedWorkbook>, SubjectLoader<Upload> {

    private final InitiativeImporter importer;
    private final WorkbookImports workbooks;
    private final Imports imports;
    private final UploadStore uploads;
    private final ImportProgress progress;
    private final TransactionTemplate transaction;

    ConfirmWorkbook(
            InitiativeImporter importer,
            WorkbookImports workbooks,
            Imports imports,
            UploadStore uploads,
            ImportProgress progress,
            TransactionTemplate transaction) {
        this.importer = importer;
        this.workbooks = workbooks;
        this.imports = imports;
        this.uploads = uploads;
        this.progress = progress;
        this.transaction = transaction;
    }

    /** Opening an upload checks the importer's permission. */
    @Override
    public Upload find(Target target) {
        return imports.open(importer, target.id("problem.import-not-found"));
    }

    @Override
    public String page(Upload upload) {
        return InitiativeImporter.previewPath(upload.id());
    }

    @Override
    public Permission permission(Upload upload) {
        return Permission.granted();
    }

    @Override
    public WorkbookImports.ImportedWorkbook execute(Upload upload) {
        try (ImportProgress.Task task = progress.begin(upload.fileName())) {
            return Objects.requireNonNull(transaction.execute(status -> {
                // Only one of two concurrent requests deletes the upload.
                if (!uploads.delete(upload.id())) {
                    throw new NotFound("problem.import-not-found");
                }
                return workbooks.confirm(upload, task);
            }));
        }
    }

    @Override
    public String location(WorkbookImports.ImportedWorkbook imported) {
        return "/api/initiatives/" + imported.initiative();
    }

    @Override
    public Redirect redirect(Upload upload, WorkbookImports.ImportedWorkbook imported, Redirect standard) {
        return standard.to("/initiatives/" + imported.initiative() + "/arrival");
    }
}
