package org.hito.finance.accounting;

import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.spreadsheet.upload.Upload;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the import of an accounting spreadsheet: records the receipts and expenses that the ledger lacks. The file
 * is read before the transaction begins.
 */
@CommandRoute(
        name = "confirm-accounting-import",
        summary = "Record the new rows of an uploaded accounting file",
        page = "/initiatives/{id}/movements/imports/{upload}/confirm",
        api = "POST /api/initiatives/{id}/movements/imports/{upload}/confirm",
        optionalBody = true,
        notice = "accounting.imported",
        errors = CommandRoute.Errors.ALL,
        transactional = false)
class ConfirmAccountingImport
        implements InputCommand<Upload, ConfirmAccountingImport.SeenPreview, AccountingReport>, SubjectLoader<Upload> {

    /** @param digest of the preview. If it is sent and the new rows or their doubts have changed since, nothing is recorded */
    public record SeenPreview(@Nullable String digest) {}

    private final AccountingImporter importer;
    private final AccountingImports imports;
    private final TeamAccess team;

    ConfirmAccountingImport(AccountingImporter importer, AccountingImports imports, TeamAccess team) {
        this.importer = importer;
        this.imports = imports;
        this.team = team;
    }

    @Override
    public Upload find(Target target) {
        return importer.open(target.text("id"), target.text("upload"));
    }

    @Override
    public String page(Upload upload) {
        return importer.previewPath(upload);
    }

    @Override
    public Permission permission(Upload upload) {
        return team.memberPermission(Objects.requireNonNull(upload.scope()));
    }

    @Override
    public AccountingReport execute(Upload upload, SeenPreview input, InputCheck check) {
        check.validate();
        return imports.confirm(upload, input.digest());
    }

    /** The user returns to the preview while it has something left to resolve. */
    @Override
    public Redirect redirect(Upload upload, AccountingReport report, Redirect standard) {
        return report.reconciled() ? standard.to("/initiatives/" + upload.scope() + "/movements") : standard;
    }
}
