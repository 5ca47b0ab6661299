package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.accounting.AccountingReport.LedgerSide;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.finance.accounting.AccountingReport.RowOutcome;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.platform.problem.ConfirmationRequired;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Records the rows of an accounting file that the ledger lacks. It runs in the caller's transaction. */
@Component
class LedgerWriter {

    /**
     * @param rows in the order of the file
     * @param added the new rows, in the order in which they were recorded
     * @param items the new entries, receipts first
     * @param annulled the rows whose entry was annulled
     * @param doubts the questions about rows that the ledger lacks
     * @param aboutActions which recorded rows got their action, and why others did not
     */
    record Written(
            List<ReportedRow> rows,
            List<ReportedRow> added,
            List<LedgerSide> missing,
            List<ImportItem> items,
            List<Integer> annulled,
            List<Question> doubts,
            List<Remark> aboutActions) {

        Optional<Remark> annulledRemark() {
            return Remark.aboutRows(
                    "ENTRY_ANNULLED",
                    "accounting.warning.annulled",
                    annulled.stream().sorted().toList());
        }
    }

    private final RecordedEntries entries;
    private final AccountingRowRecorder recorder;
    private final MessageSource texts;
    private final EntryOrigins origins;
    private final RowActions actions;

    LedgerWriter(
            RecordedEntries entries,
            AccountingRowRecorder recorder,
            MessageSource texts,
            EntryOrigins origins,
            RowActions actions) {
        this.entries = entries;
        this.recorder = recorder;
        this.texts = texts;
        this.origins = origins;
        this.actions = actions;
    }

    Written write(UUID initiative, AccountingFileReader file, Runnable onRow) {
        // The second of two concurrent imports waits here, and then finds the entries of the first.

        RecordedEntries.Ledger ledger = entries.of(initiative);
        Reconciliation reconciliation = new Reconciliation(file.rows(), ledger.current(), ledger.annulled());
        List<ReportedRow> rows = new ArrayList<>();
        List<ImportItem> items = new ArrayList<>();

        for (AccountingRow row : reconciliation.newRows()) {
            Question doubt = row.doubt();
            rows.add(
                    doubt != null
                            ? ReportedRow.invalid(row.number(), doubt.text().in(texts))
                            : recorder.record(initiative, row, id -> {
                                origins.add(id, row.origin());
                                items.add(ImportItem.created(LedgerEntry.TYPE, id));
                            }));
            onRow.run();
        }
        List<ReportedRow> added =
                rows.stream().filter(it -> it.outcome() == RowOutcome.NEW).toList();
        List<Integer> annulled = new ArrayList<>();
        Map<AccountingRow, UUID> recorded = new HashMap<>();
        reconciliation.matches().forEach((row, match) -> {
            if (ledger.annulled().contains(match.entry())) {
                annulled.add(row.number());
            } else {
                rows.add(matched(row, match));
                if (match.differences().isEmpty()) {
                    recorded.put(row, match.entry().id());
                }
            }
        });
        file.problems().forEach((row, problem) -> rows.add(ReportedRow.invalid(row, problem.in(texts))));
        rows.sort(Comparator.comparingInt(ReportedRow::row));
        return new Written(
                rows,
                added,
                reconciliation.missing().stream().map(LedgerWriter::side).toList(),
                items,
                annulled,
                Stream.concat(
                                reconciliation.newRows().stream()
                                        .sorted(Comparator.comparingInt(AccountingRow::number))
                                        .flatMap(it -> Stream.ofNullable(it.doubt())),
                                rows.stream().flatMap(it -> confirmation(file, it)))
                        .distinct()
                        .toList(),
                actions.assign(initiative, recorded));
    }

    /** Where manual entry asks for a confirmation, an import asks about the row. */
    private static Stream<Question> confirmation(AccountingFileReader file, ReportedRow row) {
        MappedSheet sheet = file.sheet().cells().sheet();
        return ConfirmationRequired.among(row.doubts()).stream()
                .limit(1)
                .flatMap(doubt -> Question.aboutRows(
                        RowDecision.key(sheet, row.row()),
                        Message.text(doubt.text()),
                        List.of(row.row()),
                        sheet.answers())
                        .map(it -> it.withCode(doubt.code()))
                        .stream())
                .filter(it -> it.open() == (row.outcome() == RowOutcome.INVALID));
    }

    private static ReportedRow matched(AccountingRow row, Reconciliation.Match match) {
        RowOutcome outcome = match.differences().isEmpty() ? RowOutcome.RECORDED : RowOutcome.DIFFERENT;
        return new ReportedRow(
                row.number(),
                outcome,
                row.values(),
                side(match.entry()),
                match.differences(),
                null,
                List.of(),
                row.origin().voucher(),
                row.action());
    }

    private static LedgerSide side(Reconciliation.Recorded entry) {
        return new LedgerSide(entry.id(), entry.values());
    }
}
