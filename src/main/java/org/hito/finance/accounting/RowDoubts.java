package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.RowRanges;
import org.hito.spreadsheet.table.Sheet;

/** Finds the entries of an accounting file that may be no payment: totals without a label, merged amounts, struck-out rows, reversals and repetitions. */
final class RowDoubts {

    private static final Pattern REVERSAL = Pattern.compile(
            "\\b(rev|revers\\w*|anula\\w*|dev|devol\\w*|devuelt[oa]|rechaz\\w*|reintegro|refund\\w*|returned)\\b");

    private static final Pattern CREDIT_NOTE = Pattern.compile("\\b(nota (de )?credito|credit note|nc ?\\d+)\\b");

    private final RowCells cells;
    private final Map<Integer, Question> questions = new TreeMap<>();
    private final Set<Integer> uncounted = new HashSet<>();

    /**
     * @param chosen the entries that belong to the initiative
     * @param proven the numbers of the rows that move a running balance
     */
    RowDoubts(RowCells cells, FileRows file, List<FileRow> chosen, Set<Integer> proven) {
        this.cells = cells;
        chosen.forEach(this::checkCells);
        // A subtotal may cover void rows and other cost centres, and may stand above its rows or below them.
        List<FileRow> entries = file.all().stream().filter(FileRow::isEntry).toList();
        List<FileRow> withVoid = file.all().stream()
                .filter(it -> it.isEntry() || it.role() == FileRow.Role.VOID)
                .toList();
        for (List<FileRow> rows : new LinkedHashSet<>(List.of(chosen, entries, withVoid))) {
            List<FileRow> upwards = new ArrayList<>(rows);
            Collections.reverse(upwards);
            for (List<FileRow> run : List.of(rows, upwards)) {
                findSums(run, CashTotal::received, proven);
                findSums(run, CashTotal::spent, proven);
            }
        }
        findClosingBalance(chosen, proven);
        chosen.forEach(it -> checkReversal(it, chosen, file.hasReversedSign(it.line())));
        chosen.stream()
                .filter(it -> !it.cash().equals(CashTotal.ZERO))
                .collect(Collectors.groupingBy(this::payment))
                .values()
                .forEach(alike -> {
                    findRepeated(alike, it -> cells.voucher(it.line()));
                    findRepeated(alike, it -> cells.text(it.line(), AccountingField.INVOICE));
                    findTwoSeries(alike);
                });
    }

    /** What two rows share if they may be one payment. A payment that is split between sources differs in them. */
    private List<Object> payment(FileRow row) {
        return List.of(
                row.cash(),
                cells.thirdParty(row.line()),
                Stream.of(
                                AccountingField.PAYEE,
                                AccountingField.CONTRIBUTOR,
                                AccountingField.PURPOSE,
                                AccountingField.PROJECT)
                        .map(it -> cells.text(row.line(), it))
                        .toList());
    }

    /** One payment may be listed for each of its invoices, and one invoice when it is accrued and when it is paid. */
    private void findRepeated(List<FileRow> alike, Function<FileRow, String> document) {
        Map<String, Integer> firstRows = new HashMap<>();
        for (FileRow row : alike) {
            String number = document.apply(row);
            Integer first = number.isEmpty() ? null : firstRows.putIfAbsent(number, row.number());
            if (first != null) {
                ask(row, "repeated", first.toString());
            }
        }
    }

    /** Such as the invoice FC-88 and its payment CE-1307, or an advance and its settlement. */
    private void findTwoSeries(List<FileRow> alike) {
        Map<String, List<FileRow>> series = alike.stream()
                .filter(it -> !cells.voucher(it.line()).isEmpty())
                .collect(Collectors.groupingBy(it -> cells.voucher(it.line()).replaceAll("\\P{L}", "")));
        series.forEach((letters, rows) -> series.entrySet().stream()
                .filter(it -> !it.getKey().equals(letters))
                .findFirst()
                .ifPresent(other -> rows.forEach(it -> ask(
                        it, "two-series", String.valueOf(other.getValue().get(0).number())))));
    }

    /** A reversed entry has the question of its reversal. */
    Optional<Question> about(FileRow row) {
        return Optional.ofNullable(questions.get(row.number()));
    }

    /** Whether the file's own totals may leave the row out. */
    boolean mayNotCount(FileRow row) {
        return uncounted.contains(row.number());
    }

    private void checkCells(FileRow row) {
        Sheet.Line line = row.line();
        if (line.struckOut()) {
            uncounted.add(row.number());
            ask(row, "struck-out", "");
        } else if (AccountingField.AMOUNTS.stream()
                .anyMatch(it -> cells.sheet().cell(line, it.name()).copy())) {
            uncounted.add(row.number());
            ask(row, "merged", "");
        } else if (RowWording.isOfYearEnd(cells.text(line, AccountingField.CONCEPT))) {
            ask(row, "year-end", "");
        } else if (RowWording.of(line)
                .filter(it ->
                        it == FileRow.Role.OPENING_BALANCE || (it == FileRow.Role.BALANCE && cells.side(line) == null))
                .isPresent()) {
            ask(row, "balance", "");
        }
    }

    /** Keeps the running sums with and without the totals found so far, because a grand total leaves the subtotals out. */
    private void findSums(List<FileRow> rows, Function<CashTotal, BigDecimal> side, Set<Integer> proven) {
        Run all = new Run();
        Run withoutTotals = new Run();
        for (FileRow row : rows) {
            BigDecimal amount = side.apply(row.cash());
            if (amount.signum() == 0) {
                continue;
            }
            int shortest = RowWording.of(row.line()).isPresent() ? 1 : 2;
            Optional<String> parts = withoutTotals
                    .ending(amount, shortest)
                    .or(() -> all.ending(amount, shortest))
                    .filter(it -> !proven.contains(row.number()));
            parts.ifPresent(it -> {
                uncounted.add(row.number());
                ask(row, "sum", it);
            });
            all.add(row, amount);
            if (parts.isEmpty()
                    || RowDecision.about(cells.sheet(), row.number()).includes()) {
                withoutTotals.add(row, amount);
            }
        }
    }

    private static final class Run {

        private final List<Integer> rows = new ArrayList<>();
        private final Map<BigDecimal, Integer> starts = new TreeMap<>();
        private BigDecimal sum = BigDecimal.ZERO;

        void add(FileRow row, BigDecimal amount) {
            starts.put(sum, rows.size());
            rows.add(row.number());
            sum = sum.add(amount);
        }

        /** The last rows, if they add up to the amount. */
        Optional<String> ending(BigDecimal amount, int shortest) {
            return Optional.ofNullable(starts.get(sum.subtract(amount)))
                    .filter(it -> rows.size() - it >= shortest)
                    .map(it -> RowRanges.of(rows.subList(it, rows.size())));
        }
    }

    /** The last row equals the receipts less the expenses above it. */
    private void findClosingBalance(List<FileRow> chosen, Set<Integer> proven) {
        List<FileRow> rows = chosen.stream().filter(it -> !mayNotCount(it)).toList();
        if (rows.size() > 2) {
            FileRow last = rows.getLast();
            BigDecimal net = CashTotal.of(rows.subList(0, rows.size() - 1)).net();
            if (net.signum() != 0 && net.compareTo(last.cash().net()) == 0 && !proven.contains(last.number())) {
                uncounted.add(last.number());
                ask(last, "balance", "");
            }
        }
    }

    private void checkReversal(FileRow row, List<FileRow> chosen, boolean reversedSign) {
        Sheet.Line line = row.line();
        // A file that was declared to hold only expenses gives a credit note no sign.
        boolean onlyExpenses = "SPENT".equals(cells.sheet().answers().get(AccountingSchema.AMOUNTS));
        boolean worded = REVERSAL.matcher(NameNormaliser.of(cells.text(line, AccountingField.CONCEPT)))
                        .find()
                || (onlyExpenses
                        && CREDIT_NOTE.matcher(NameNormaliser.of(row.text())).find());
        boolean receipt = row.cash().net().signum() > 0;
        boolean anonymous = receipt
                && cells.side(line) != EntrySide.INCOME
                && cells.text(line, AccountingField.CONTRIBUTOR).isEmpty()
                && cells.thirdParty(line).isEmpty();
        LocalDate day = row.day();
        if (day == null || row.cash().equals(CashTotal.ZERO) || !(reversedSign || worded || anonymous)) {
            return;
        }
        CashTotal opposite = row.cash().mirrored();
        Optional<FileRow> original = chosen.stream()
                .filter(it -> it.cash().equals(opposite)
                        && !questions.containsKey(it.number())
                        && it.day() != null
                        && !it.day().isAfter(day))
                .min(Comparator.comparingInt(it -> Math.abs(it.number() - row.number())));
        if (original.isPresent() || reversedSign || (worded && (receipt || onlyExpenses))) {
            Question question = question(
                    row,
                    original.isPresent() ? "reversal" : "earlier-reversal",
                    original.map(it -> String.valueOf(it.number())).orElse(""),
                    !reversedSign);
            questions.put(row.number(), question);
            original.ifPresent(it -> questions.put(it.number(), question));
        }
    }

    private void ask(FileRow row, String doubt, String otherRows) {
        questions.putIfAbsent(row.number(), question(row, doubt, otherRows, true));
    }

    private Question question(FileRow row, String doubt, String otherRows, boolean canBeEntry) {
        String suffix = doubt.equals("reversal") ? ".both" : "";
        return Question.of(
                RowDecision.key(cells.sheet(), row.number()),
                Message.of(
                        "accounting.doubt." + doubt,
                        row.number(),
                        CashTotal.print(row.cash().gross()),
                        cells.text(row.line(), AccountingField.CONCEPT),
                        otherRows),
                Stream.of(RowDecision.LEAVE_OUT, RowDecision.ENTRY)
                        .limit(canBeEntry ? 2 : 1)
                        .map(it -> new Question.Option(it.name(), Message.of("accounting.decision." + it + suffix)))
                        .toList(),
                cells.sheet().answers());
    }
}
