package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.finance.ledger.Spendings;
import org.hito.form.typed.DateRange;
import org.hito.platform.NameNormaliser;
import org.hito.platform.TooLarge;
import org.hito.platform.web.Csv;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.mapping.RowRanges;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NoValue;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.ValueError;
import org.hito.spreadsheet.value.VoidMark;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Parses the rows of an uploaded accounting spreadsheet, once its columns are mapped to fields. It uses no database. */
final class AccountingFileReader {

    static final int MAX_ROWS = 2_000;

    /** Accounting reports label their totals freely, as in "Total ingresos" or "Total cuenta 1110". They have no date. */
    private static final Pattern TOTAL =
            Pattern.compile("((sub ?|gran |grand )?total(es|s)?|sumas?|saldos?|nuevo saldo|balance)\\b.*|.* totals?");

    private static final Pattern BALANCE = Pattern.compile(
            "saldos? (inicial|anterior|final)(es)?|nuevo saldo|(opening|beginning|closing|ending) balance");

    private static final List<AccountingField> AMOUNT_FIELDS = List.of(
            AccountingField.AMOUNT,
            AccountingField.INCOME,
            AccountingField.EXPENSE,
            AccountingField.DEBIT,
            AccountingField.CREDIT);

    /** @param currencies those that the cell may be in */
    private record Amount(AccountingField field, BigDecimal value, Set<String> currencies) {}

    private final MappedSheet sheet;
    private final AccountingSchema schema;
    private final String defaultConcept;
    private final boolean signed;
    private final List<AccountingRow> rows = new ArrayList<>();
    private final SortedMap<Integer, Message> problems = new TreeMap<>();
    private final List<Integer> leftOut = new ArrayList<>();

    AccountingFileReader(MappedSheet sheet, AccountingSchema schema, MessageSource texts) {
        this.sheet = sheet;
        this.schema = schema;
        this.defaultConcept = Message.of("accounting.default-concept").in(texts);
        sheet.sheet().mustHaveLines();
        if (sheet.sheet().lines().size() > MAX_ROWS) {
            throw new TooLarge("problem.accounting-rows", MAX_ROWS);
        }
        String answer = sheet.answers().get(AccountingSchema.AMOUNTS);
        this.signed = answer == null ? AccountingSchema.hasNegatives(sheet) : answer.equals(AccountingSchema.SIGNED);
        List<Sheet.Line> lines = new ArrayList<>();
        for (Sheet.Line line : sheet.sheet().lines()) {
            if (isEntry(line)) {
                lines.add(line);
            } else {
                leftOut.add(line.number());
            }
        }
        boolean negativeExpenses = negativeExpenses(lines);
        for (Sheet.Line line : lines) {
            try {
                rows.add(row(line, negativeExpenses));
            } catch (AccountingRowException problem) {
                problems.put(line.number(), problem.text());
            }
        }
    }

    List<AccountingRow> rows() {
        return rows;
    }

    /** By row number. */
    SortedMap<Integer, Message> problems() {
        return problems;
    }

    /** Names the void rows, and the totals, balances and group headings that the common reader took for data. */
    List<Remark> remarks() {
        return leftOut.isEmpty()
                ? List.of()
                : List.of(Remark.of("NOT_AN_ENTRY", Message.of("accounting.warning.left-out", RowRanges.of(leftOut)))
                        .inRows(leftOut));
    }

    private boolean isEntry(Sheet.Line line) {
        if (VoidMark.isIn(line)) {
            return false;
        }
        Stream<String> texts = line.cells().stream().map(NameNormaliser::of);
        if (date(line).value() != null) {
            // "Saldo final" can also be the concept of a last payment, whose row then has a type.
            return schema.side(text(line, AccountingField.TYPE)) != null || texts.noneMatch(BALANCE.asMatchPredicate());
        }
        return AMOUNT_FIELDS.stream().anyMatch(it -> !text(line, it).isEmpty())
                && texts.noneMatch(TOTAL.asMatchPredicate().or(BALANCE.asMatchPredicate()));
    }

    /** Whether this file writes most of its expenses with a minus sign. The other sign then marks a reversal. */
    private boolean negativeExpenses(List<Sheet.Line> lines) {
        return lines.stream().mapToInt(this::expenseSign).sum() < 0;
    }

    private int expenseSign(Sheet.Line line) {
        try {
            Amount amount = amount(line);
            return kind(line, amount) == Movement.Kind.SPENT ? amount.value().signum() : 0;
        } catch (AccountingRowException reportedWithItsRow) {
            return 0;
        }
    }

    private AccountingRow row(Sheet.Line line, boolean negativeExpenses) {
        LocalDate day = day(line);
        Amount amount = amount(line);
        Movement.Kind kind = kind(line, amount);
        boolean expense = kind == Movement.Kind.SPENT;
        if ((amount.value().signum() < 0) != (expense && negativeExpenses)) {
            throw new AccountingRowException("accounting.problem.reversal");
        }
        FundingSourceMatcher fundingSourceMatcher = schema.sources();
        FundingSourceMatcher.Source source = fundingSourceMatcher.resolve(
                kind,
                new FundingSourceMatcher.Named(
                        contributors(line, expense),
                        text(line, AccountingField.PURPOSE),
                        has(AccountingField.PROJECT) ? text(line, AccountingField.PROJECT) : null,
                        amount.currencies()),
                fundingSourceMatcher
                        .pledge(sheet.answers().get(AccountingSchema.CONTRIBUTION))
                        .orElse(null));
        Function<AccountingField, String> ofExpense = it -> expense ? text(line, it) : "";
        EntryValues values = new EntryValues(
                kind,
                day,
                amount.value().abs(),
                source.currency(),
                source.contribution(),
                source.project(),
                source.label(),
                or(text(line, AccountingField.CONCEPT), defaultConcept),
                or(ofExpense.apply(AccountingField.PAYEE), ofExpense.apply(AccountingField.THIRD_PARTY)),
                ofExpense.apply(AccountingField.INVOICE),
                ofExpense.apply(AccountingField.CONTRACT),
                ofExpense.apply(AccountingField.BUDGET_LINE));
        return new AccountingRow(
                line.number(),
                values,
                source.contribution() == null ? category(line) : null,
                ofExpense.apply(AccountingField.ACTION));
    }

    private Reading<DateRange> date(Sheet.Line line) {
        String field = AccountingField.DAY.name();
        return sheet.dates(field).read(sheet.cell(line, field));
    }

    private LocalDate day(Sheet.Line line) {
        DateRange range = value(date(line), text(line, AccountingField.DAY));
        if (range == null || !range.first().equals(range.last())) {
            throw new AccountingRowException("accounting.problem.no-day");
        }
        return range.first();
    }

    /** The one amount of the row that is not zero. */
    private Amount amount(Sheet.Line line) {
        List<Amount> amounts = AMOUNT_FIELDS.stream()
                .filter(this::has)
                .flatMap(it -> Stream.ofNullable(amount(line, it)))
                .toList();
        if (amounts.size() != 1) {
            throw new AccountingRowException(
                    amounts.isEmpty() ? "accounting.problem.no-amount" : "accounting.problem.two-amounts");
        }
        return amounts.get(0);
    }

    private @Nullable Amount amount(Sheet.Line line, AccountingField field) {
        Cell cell = sheet.cell(line, field.name());
        NumberColumn numbers = sheet.numbers(field.name());
        Set<String> currencies = schema.sources().currencies();
        currencies.removeIf(it -> numbers.read(cell, it).error() != null);
        BigDecimal value =
                value(numbers.read(cell, currencies.stream().findFirst().orElse(Spendings.CURRENCY)), cell.text());
        String stated = NameNormaliser.of(text(line, AccountingField.CURRENCY));
        if (!stated.isEmpty()) {
            currencies.removeIf(
                    it -> numbers.read(Cell.of("1 " + stated), it).error() != null && !stated.equalsIgnoreCase(it));
        }
        return value == null || value.signum() == 0 ? null : new Amount(field, value, currencies);
    }

    private Movement.Kind kind(Sheet.Line line, Amount amount) {
        if (amount.field() != AccountingField.AMOUNT) {
            return kind(EntrySide.valueOf(amount.field().name()));
        }
        if (has(AccountingField.TYPE)) {
            String written = text(line, AccountingField.TYPE);
            EntrySide side = schema.side(written);
            if (side == null) {
                throw new AccountingRowException("accounting.problem.unknown-type", written);
            }
            return kind(side);
        }
        if (signed) {
            return amount.value().signum() < 0 ? Movement.Kind.SPENT : Movement.Kind.RECEIVED;
        }
        return answered(AccountingSchema.AMOUNTS);
    }

    private Movement.Kind kind(EntrySide side) {
        return switch (side) {
            case INCOME -> Movement.Kind.RECEIVED;
            case EXPENSE -> Movement.Kind.SPENT;
            case DEBIT -> answered(AccountingSchema.DEBIT);
            case CREDIT ->
                answered(AccountingSchema.DEBIT) == Movement.Kind.SPENT ? Movement.Kind.RECEIVED : Movement.Kind.SPENT;
        };
    }

    private Movement.Kind answered(String question) {
        Movement.Kind kind = sheet.answers().get(question, Movement.Kind.class);
        if (kind == null) {
            throw new AccountingRowException(
                    "accounting.problem.open-question", Message.of("accounting.question." + question));
        }
        return kind;
    }

    private List<String> contributors(Sheet.Line line, boolean expense) {
        List<String> texts = new ArrayList<>();
        sheet.columns(AccountingField.CONTRIBUTOR.name()).forEach(it -> texts.add(line.cell(it)));
        texts.removeIf(String::isEmpty);
        if (!expense && texts.isEmpty()) {
            texts.add(text(line, AccountingField.THIRD_PARTY));
        }
        boolean namesPayees = has(AccountingField.THIRD_PARTY) || has(AccountingField.PAYEE);
        if (!expense || (has(AccountingField.CONTRIBUTOR) && !namesPayees)) {
            texts.add(text(line, AccountingField.TAX_ID));
        }
        texts.removeIf(String::isEmpty);
        return texts;
    }

    private ExpenseCategory category(Sheet.Line line) {
        String written = text(line, AccountingField.CATEGORY);
        ExpenseCategory category = written.isEmpty() ? ExpenseCategory.GOODS_AND_SERVICES : schema.category(written);
        if (category == null) {
            throw new AccountingRowException("accounting.problem.unknown-category", written);
        }
        return category;
    }

    private static <T> @Nullable T value(Reading<T> reading, String written) {
        ValueError error = reading.error();
        if (error != null) {
            throw new AccountingRowException(error.key(), written);
        }
        return reading.value();
    }

    private boolean has(AccountingField field) {
        return sheet.has(field.name());
    }

    private String text(Sheet.Line line, AccountingField field) {
        Cell cell = sheet.cell(line, field.name());
        return NoValue.is(cell) ? "" : Csv.value(cell.text());
    }

    private static String or(String text, String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }
}
