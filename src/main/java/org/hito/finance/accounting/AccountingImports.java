package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.accounting.AccountingReport.LedgerSide;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.accounting.AccountingReport.RowOutcome;
import org.hito.platform.AfterRequest;
import org.hito.platform.ApiWarning;
import org.hito.platform.ReadOnce;
import org.hito.platform.Sha256;
import org.hito.platform.StateMoved;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Previews and confirms an accounting file. Both record the new rows with the ordinary commands, and a preview then rolls them back.
 * So the preview shows exactly the refusals and doubts of a confirmation, also those that depend on other rows.
 */
@Component
public class AccountingImports {

    private final RecordedEntries entries;
    private final RowRecorder recorder;
    private final UploadStore uploads;
    private final ImportProgress progress;
    private final TransactionTemplate transaction;
    private final JdbcClient jdbc;
    private final MessageSource texts;

    AccountingImports(
            RecordedEntries entries,
            RowRecorder recorder,
            UploadStore uploads,
            ImportProgress progress,
            TransactionTemplate transaction,
            JdbcClient jdbc,
            MessageSource texts) {
        this.entries = entries;
        this.recorder = recorder;
        this.uploads = uploads;
        this.progress = progress;
        this.transaction = transaction;
        this.jdbc = jdbc;
        this.texts = texts;
    }

    /** Call it outside any transaction: audit entries are discarded only when a whole transaction rolls back. */
    public AccountingReport preview(Upload upload) {
        try (ImportProgress.Task task = progress.track(upload.fileName())) {
            return Objects.requireNonNull(transaction.execute(status -> {
                status.setRollbackOnly();
                return run(upload, task, false);
            }));
        } finally {
            // Nobody was refused anything yet, so the commands' audit entries about refusals are dropped.
            AfterRequest.takeWork(RequestContextHolder.currentRequestAttributes());
            ReadOnce.clear();
        }
    }

    /** @param digest of the preview that the user saw, or null to accept whatever is new */
    AccountingReport confirm(Upload upload, @Nullable String digest) {
        try (ImportProgress.Task task = progress.begin(upload.fileName())) {
            return Objects.requireNonNull(transaction.execute(status -> {
                AccountingReport report = run(upload, task, true);
                if (digest != null && !digest.equals(report.digest())) {
                    throw StateMoved.slip("problem.accounting-changed");
                }
                if (report.reconciled()) {
                    uploads.delete(upload.id());
                }
                return report;
            }));
        }
    }

    private AccountingReport run(Upload upload, ImportProgress.Task task, boolean confirmed) {
        UUID initiative = Objects.requireNonNull(upload.scope());
        AccountingFile file = AccountingImporter.read(upload, texts);
        // The second of two concurrent imports waits here, and then finds the entries of the first.
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('finance.accounting ' || ?))")
                .param(initiative.toString())
                .query()
                .listOfRows();
        Reconciliation reconciliation = new Reconciliation(file.rows(), entries.of(initiative));

        List<ReportedRow> rows = new ArrayList<>();
        task.expect(reconciliation.newRows().size());
        for (AccountingRow row : reconciliation.newRows()) {
            rows.add(recorder.record(row));
            task.advance(1);
        }
        List<ReportedRow> added =
                rows.stream().filter(it -> it.outcome() == RowOutcome.NEW).toList();
        reconciliation.matches().forEach((row, match) -> rows.add(matched(row, match)));
        file.problems()
                .forEach((row, problem) -> rows.add(
                        new ReportedRow(row, RowOutcome.INVALID, null, null, List.of(), problem.in(texts), List.of())));
        rows.sort(Comparator.comparingInt(ReportedRow::row));

        List<ImportWarning> warnings = new ArrayList<>(upload.mapping().warnings(texts));
        file.remarks().forEach(it -> warnings.add(it.in(texts)));
        for (ReportedRow row : rows) {
            row.doubts()
                    .forEach(it -> warnings.add(new ImportWarning(
                            it.code(), it.text(), null, List.of(), List.of(row.row()), null, List.of())));
        }
        return new AccountingReport(
                upload.id(),
                digest(added),
                confirmed ? added.size() : 0,
                rows,
                reconciliation.missing().stream().map(AccountingImports::side).toList(),
                warnings);
    }

    private static ReportedRow matched(AccountingRow row, Reconciliation.Match match) {
        RowOutcome outcome = match.differences().isEmpty() ? RowOutcome.RECORDED : RowOutcome.DIFFERENT;
        return new ReportedRow(
                row.number(), outcome, row.values(), side(match.entry()), match.differences(), null, List.of());
    }

    private static LedgerSide side(Reconciliation.Recorded entry) {
        return new LedgerSide(entry.id(), entry.values());
    }

    private static String digest(List<ReportedRow> added) {
        return Sha256.hex(added.stream()
                .map(it -> it.values() + " "
                        + it.doubts().stream().map(ApiWarning::code).toList())
                .collect(Collectors.joining("\n")));
    }
}
