package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.accounting.AccountingReport.LedgerSide;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.accounting.AccountingReport.RowOutcome;
import org.hito.finance.ledger.LedgerEntry;
import org.springframework.context.MessageSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records the rows of an accounting file that the ledger lacks. It runs in the caller's transaction. */
@Component
class LedgerWriter {

    /**
     * @param rows in the order of the file
     * @param added the new rows, in the order in which they were recorded
     * @param items the new entries, receipts first
     */
    record Written(List<ReportedRow> rows, List<ReportedRow> added, List<LedgerSide> missing, List<ImportItem> items) {}

    private final RecordedEntries entries;
    private final AccountingRowRecorder recorder;
    private final JdbcClient jdbc;
    private final MessageSource texts;

    LedgerWriter(RecordedEntries entries, AccountingRowRecorder recorder, JdbcClient jdbc, MessageSource texts) {
        this.entries = entries;
        this.recorder = recorder;
        this.jdbc = jdbc;
        this.texts = texts;
    }

    Written write(UUID initiative, AccountingFileReader file, Runnable onRow) {
        // The second of two concurrent imports waits here, and then finds the entries of the first.
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('finance.accounting ' || ?))")
                .param(initiative.toString())
                .query()
                .listOfRows();
        Reconciliation reconciliation = new Reconciliation(file.rows(), entries.of(initiative));
        List<ReportedRow> rows = new ArrayList<>();
        List<ImportItem> items = new ArrayList<>();

        for (AccountingRow row : reconciliation.newRows()) {
            ReportedRow recorded =
                    recorder.record(initiative, row, id -> items.add(ImportItem.created(LedgerEntry.TYPE, id)));
            rows.add(recorded);
            onRow.run();
        }
        List<ReportedRow> added =
                rows.stream().filter(it -> it.outcome() == RowOutcome.NEW).toList();
        reconciliation.matches().forEach((row, match) -> rows.add(matched(row, match)));
        file.problems()
                .forEach((row, problem) -> rows.add(
                        new ReportedRow(row, RowOutcome.INVALID, null, null, List.of(), problem.in(texts), List.of())));
        rows.sort(Comparator.comparingInt(ReportedRow::row));
        return new Written(
                rows,
                added,
                reconciliation.missing().stream().map(LedgerWriter::side).toList(),
                items);
    }

    private static ReportedRow matched(AccountingRow row, Reconciliation.Match match) {
        RowOutcome outcome = match.differences().isEmpty() ? RowOutcome.RECORDED : RowOutcome.DIFFERENT;
        return new ReportedRow(
                row.number(), outcome, row.values(), side(match.entry()), match.differences(), null, List.of());
    }

    private static LedgerSide side(Reconciliation.Recorded entry) {
        return new LedgerSide(entry.id(), entry.values());
    }
}
