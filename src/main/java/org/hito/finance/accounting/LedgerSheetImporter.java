package org.hito.finance.accounting;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.annulment.batch.ImportItem;
import org.hito.finance.accounting.AccountingReport.ReportedRow;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.upload.ImportProgress;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Imports receipts and expenses from one sheet of a larger workbook, in the same way as from a separate accounting file. */
@Component
public class LedgerSheetImporter {

    /** @param rows in the order of the sheet */
    public record Result(List<ReportedRow> rows, List<Remark> remarks, List<ImportItem> items) {}

    private final AccountingImporter importer;
    private final LedgerWriter writer;
    private final MessageSource texts;

    LedgerSheetImporter(AccountingImporter importer, LedgerWriter writer, MessageSource texts) {
        this.importer = importer;
        this.writer = writer;
        this.texts = texts;
    }

    /** The columns and questions. The sources of the rows are found only when they are recorded. */
    public ImportSchema schema() {
        return new AccountingSchema(texts, new FundingSourceMatcher(List.of(), List.of(), Map.of()), true);
    }

    /** Records the rows that the ledger lacks, with the ordinary commands. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Result record(UUID initiative, MappedSheet sheet, ImportProgress.Task task) {
        AccountingFileReader file =
                new AccountingFileReader(sheet, new AccountingSchema(texts, importer.sources(initiative), true), texts);
        LedgerWriter.Written written = writer.write(initiative, file, () -> task.advance(1));
        List<Remark> remarks = new ArrayList<>(file.remarks());
        file.sheet().checks().stream().filter(it -> !it.agrees()).forEach(it -> remarks.add(it.remark()));
        written.doubts().stream()
                .filter(Question::open)
                .map(Question::unanswered)
                .forEach(remarks::add);
        written.annulledRemark().ifPresent(remarks::add);
        return new Result(written.rows(), remarks, written.items());
    }
}
