package org.hito.finance.accounting;

import java.util.Objects;
import java.util.UUID;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportKind;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.DryRuns;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Previews and confirms the import of receipts and expenses from an accounting spreadsheet. Both record the new rows
 * with the ordinary commands, and a preview then rolls them back. So the preview shows exactly the errors and warnings
 * of a confirmation, including those that depend on other rows.
 */
@Component
public class AccountingImports {

    private final LedgerWriter writer;
    private final ImportBatches batches;
    private final UploadStore uploads;
    private final ImportProgress progress;
    private final TransactionTemplate transaction;
    private final DryRuns dryRuns;
    private final MessageSource texts;
    private final ImportMemory memory;
    private final InitiativeLocks locks;
    private final Initiatives initiatives;

    AccountingImports(
            LedgerWriter writer,
            ImportBatches batches,
            UploadStore uploads,
            ImportProgress progress,
            TransactionTemplate transaction,
            DryRuns dryRuns,
            MessageSource texts,
            ImportMemory memory,
            InitiativeLocks locks,
            Initiatives initiatives) {
        this.writer = writer;
        this.batches = batches;
        this.uploads = uploads;
        this.progress = progress;
        this.transaction = transaction;
        this.dryRuns = dryRuns;
        this.texts = texts;
        this.memory = memory;
        this.locks = locks;
        this.initiatives = initiatives;
    }

    @Bean
    static ImportKind accountingImportKind(TeamAccess team) {
        return new ImportKind(
                AccountingImporter.NAME,
                it -> team.readsConfidential(it.owner()),
                it -> team.memberPermission(it.owner()),
                it -> "/initiatives/" + it.owner() + "/movements/imports");
    }

    /** Call it outside any transaction. */
    public AccountingPreview preview(Upload upload) {
        try (ImportProgress.Task task = progress.track(upload.fileName())) {
            return dryRuns.run(() -> run(upload, task, false));
        }
    }

    /** @param digest of the preview that the user saw, or null to accept whatever is new */
    AccountingReport confirm(Upload upload, @Nullable String digest) {
        try (ImportProgress.Task task = progress.begin(upload.fileName())) {
            return Objects.requireNonNull(transaction.execute(status -> {
                AccountingReport report = run(upload, task, true).report();
                if (digest != null && !digest.equals(report.digest())) {
                    throw StateConflict.harmless("problem.accounting-changed");
                }
                if (report.reconciled()) {
                    uploads.delete(upload.id());
                }
                return report;
            }));
        }
    }

    private AccountingPreview run(Upload upload, ImportProgress.Task task, boolean confirmed) {
        UUID initiative = Objects.requireNonNull(upload.scope());
        locks.lock(initiative);
        initiatives.requireActive(initiative);
        AccountingFileReader file = AccountingImporter.read(upload, texts);
        task.expect(file.rows().size());
        LedgerWriter.Written written = writer.write(initiative, file, () -> task.advance(1));
        UUID batch = null;
        if (confirmed && !written.items().isEmpty()) {
            batch = batches.open(AccountingImporter.NAME, initiative, upload.fileName(), upload.sha256())
                    .id();
            batches.add(batch, written.items());
        }

        AccountingOutcome outcome = new AccountingOutcome(file, written, texts);
        AccountingReport report = outcome.report(upload, batch);
        if (confirmed) {
            memory.remember(upload, file, report);
        }
        return new AccountingPreview(
                report,
                outcome.questions(),
                upload.mapping().answers(),
                file.sheet().cells().titles().text());
    }
}
