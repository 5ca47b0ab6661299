package org.hito.finance.accounting;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.finance.ledger.EntryOrigins;
import org.hito.finance.ledger.Movement;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;
import org.springframework.util.StringUtils;

/** Sorts the rows of an uploaded accounting file into receipts and expenses, invalid rows, and rows that are left out. It uses no database. */
final class AccountingFileReader {

    static final int MAX_ROWS = 2_000;

    private static final int MAX_VOUCHER = 80;

    private final AccountingSheet sheet;
    private final AccountingSchema schema;
    private final RowCells cells;
    private final RowSources sources;
    private final String layout;
    private final String defaultConcept;
    private final List<AccountingRow> rows = new ArrayList<>();
    private final SortedMap<Integer, Message> problems = new TreeMap<>();
    private final SortedMap<Integer, Message> leftOut = new TreeMap<>();

    AccountingFileReader(MappedSheet mapped, AccountingSchema schema, MessageSource texts) {
        mapped.sheet().mustHaveLines();
        this.schema = schema;
        this.sheet = schema.content(mapped);
        this.cells = sheet.cells();
        this.sources = new RowSources(cells, schema.sources());
        this.layout = mapped.layout();
        this.defaultConcept = Message.of("accounting.default-concept").in(texts);
        for (FileRow row : sheet.rows().all()) {
            try {
                sheet.leftOut(row).ifPresentOrElse(it -> leftOut.put(row.number(), it), () -> read(row));
            } catch (AccountingRowException problem) {
                problems.put(row.number(), problem.text());
            }
        }
    }

    AccountingSheet sheet() {
        return sheet;
    }

    List<AccountingRow> rows() {
        return rows;
    }

    /** By row number. */
    SortedMap<Integer, Message> problems() {
        return problems;
    }

    /** The reasons, by row number. */
    SortedMap<Integer, Message> leftOut() {
        return leftOut;
    }

    List<Question> sourceQuestions() {
        return sources.questions();
    }

    /** Names the void rows, and the totals, balances and group headings that the common reader took for data. */
    List<Remark> remarks() {
        Set<Integer> data =
                cells.sheet().sheet().lines().stream().map(Sheet.Line::number).collect(Collectors.toSet());
        List<Integer> numbers = sheet.rows().all().stream()
                .filter(it -> !it.isEntry())
                .map(FileRow::number)
                .filter(data::contains)
                .toList();
        return Remark.aboutRows("NOT_AN_ENTRY", "accounting.warning.left-out", numbers).stream()
                .toList();
    }

    private void read(FileRow row) {
        // RowSources refuses the rows that need the default contribution. The others settle their source themselves.
        cells.sheet()
                .openQuestions(row.number())
                .filter(it -> !it.key().equals(AccountingSchema.CONTRIBUTION))
                .findFirst()
                .ifPresent(it -> {
                    throw new AccountingRowException("accounting.problem.open-question", it.text());
                });
        Sheet.Line line = row.line();
        LocalDate day = cells.day(line);
        RowCells.Amount amount = cells.amount(line);
        Movement.Kind kind = cells.kind(line, amount.field(), amount.value());
        FundingSourceMatcher.Source source =
                sources.of(row, kind, amount.currencies()).orElse(null);
        if (source == null) {
            leftOut.put(row.number(), Message.of("accounting.left-out.OTHER_SOURCE"));
            return;
        }
        boolean expense = kind == Movement.Kind.SPENT;
        boolean reversed = sheet.rows().isReversed(expense, amount.value());
        Function<AccountingField, String> ofExpense = it -> expense ? cells.text(line, it) : "";
        EntryValues values = new EntryValues(
                kind,
                day,
                reversed ? amount.value().abs().negate() : amount.value().abs(),
                source.currency(),
                source.contribution(),
                source.project(),
                source.label(),
                or(cells.text(line, AccountingField.CONCEPT), defaultConcept),
                expense ? or(cells.text(line, AccountingField.PAYEE), cells.thirdParty(line)) : "",
                ofExpense.apply(AccountingField.INVOICE),
                ofExpense.apply(AccountingField.CONTRACT),
                ofExpense.apply(AccountingField.BUDGET_LINE));
        RowDecision decision = sheet.decision(row);
        rows.add(new AccountingRow(
                row.number(),
                values,
                sources.funder(line, kind, source),
                source.contribution() == null ? category(line) : null,
                ofExpense.apply(AccountingField.ACTION),
                expense ? cells.number(line, AccountingField.PESO_VALUE) : null,
                new EntryOrigins.Origin(layout, StringUtils.truncate(cells.voucher(line), MAX_VOUCHER), row.hash()),
                decision,
                sheet.doubt(row)
                        .filter(it -> it.open() && (reversed || !decision.includes()))
                        .orElse(null)));
    }

    private ExpenseCategory category(Sheet.Line line) {
        String written = cells.text(line, AccountingField.CATEGORY);
        ExpenseCategory category = written.isEmpty() ? ExpenseCategory.GOODS_AND_SERVICES : schema.category(written);
        if (category == null) {
            throw new AccountingRowException("accounting.problem.unknown-category", written);
        }
        return category;
    }

    private static String or(String text, String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }
}
