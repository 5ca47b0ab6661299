package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/** What an accounting file says by itself: which of its rows are entries of the initiative, which are doubtful, and whether it adds up. */
final class AccountingSheet {

    /** After a missing page every later total differs, and the first few say enough. */
    private static final int MAX_DIFFERENCES = 3;

    private final RowCells cells;
    private final FileRows rows;
    private final RowSelection selection;
    private final RowDoubts doubts;
    private final List<RunningBalance> running;

    AccountingSheet(MappedSheet sheet, AccountingSchema schema) {
        if (sheet.sheet().lines().size() > AccountingFileReader.MAX_ROWS) {
            throw new TooLarge("problem.accounting-rows", AccountingFileReader.MAX_ROWS);
        }
        cells = new RowCells(sheet, schema);
        rows = new FileRows(cells);
        selection = new RowSelection(cells, rows.all(), schema.hasDebits(sheet));
        running = runningBalances();
        doubts = new RowDoubts(
                cells,
                rows,
                rows.all().stream().filter(this::isChosen).toList(),
                running.stream().flatMap(it -> it.proven().stream()).collect(Collectors.toSet()));
    }

    RowCells cells() {
        return cells;
    }

    FileRows rows() {
        return rows;
    }

    RowSelection selection() {
        return selection;
    }

    RowDecision decision(FileRow row) {
        return RowDecision.about(cells.sheet(), row.number());
    }

    private boolean isChosen(FileRow row) {
        return row.isEntry()
                && (decision(row).includes() || (selection.leftOut(row).isEmpty() && !closesOrOpensAYear(row)));
    }

    /** On another day the same words may name a payment, such as for a party, so {@link RowDoubts} asks. */
    private boolean closesOrOpensAYear(FileRow row) {
        LocalDate day = row.day();
        return day != null
                && day.plusDays(1).getDayOfYear() <= 2
                && RowWording.isOfYearEnd(cells.text(row.line(), AccountingField.CONCEPT));
    }

    /** The question about a row, answered or not. */
    Optional<Question> doubt(FileRow row) {
        return doubts.about(row).filter(it -> isChosen(row) && selection.settled());
    }

    /** Why a row is not imported. Empty if it is. */
    Optional<Message> leftOut(FileRow row) {
        if (!row.isEntry()) {
            return Optional.of(Message.of("accounting.left-out." + row.role()));
        }
        if (decision(row).includes()) {
            return Optional.empty();
        }
        if (decision(row) == RowDecision.LEAVE_OUT) {
            return Optional.of(Message.of("accounting.left-out.BY_HAND"));
        }
        if (closesOrOpensAYear(row)) {
            return Optional.of(Message.of("accounting.left-out.YEAR_END"));
        }
        return selection
                .leftOut(row)
                .or(() -> doubt(row)
                        .filter(it -> RowDecision.LEAVE_OUT.name().equals(it.answer()))
                        .map(it -> Message.of("accounting.left-out.REVERSED")));
    }

    /** Whether it is Hito's own export of a ledger, with which a comparison proves nothing. */
    boolean isOwnExport() {
        return Stream.of(AccountingField.IN_KIND, AccountingField.VOID, AccountingField.PURPOSE)
                .allMatch(cells::has);
    }

    /** For each kind of evidence, its first differences, or else that it agrees. */
    List<FileCheck> checks() {
        FileChecks stated = new FileChecks(
                rows.all().stream()
                        .map(it -> doubts.mayNotCount(it) && decision(it) == RowDecision.LEAVE_OUT
                                ? it.as(FileRow.Role.VOID)
                                : it)
                        .toList(),
                selection.groups().get(0));
        return Stream.of(
                        running.stream().flatMap(it -> it.checks().stream()).toList(),
                        stated.balances(inTitles(FileRow.Role.OPENING_BALANCE), inTitles(FileRow.Role.BALANCE)),
                        Stream.concat(
                                        stated.totals(cells.has(AccountingField.AMOUNT)).stream(),
                                        new StatedTotals(cells, rows.all())
                                                        .compare(CashTotal.of(rows.all().stream()
                                                                .filter(FileRow::isEntry)
                                                                .toList()))
                                                        .stream())
                                .toList())
                .flatMap(kind -> kind.stream().allMatch(FileCheck::agrees)
                        ? kind.stream().limit(1)
                        : kind.stream().filter(it -> !it.agrees()).distinct().limit(MAX_DIFFERENCES))
                .toList();
    }

    /** One for the whole file, or one for each chosen account if that fits better. */
    private List<RunningBalance> runningBalances() {
        RunningBalance whole = RunningBalance.of(rows.all(), inTitles(FileRow.Role.OPENING_BALANCE));
        RowGroups accounts = selection.groups().get(0);
        if (!accounts.canChoose()
                || accounts.kind() == RowGroups.Kind.OTHER
                || whole.checks().stream().allMatch(FileCheck::agrees)) {
            return List.of(whole);
        }
        Map<List<FileRow>, RunningBalance> each = new LinkedHashMap<>();
        rows.all().stream()
                .filter(FileRow::isEntry)
                .collect(Collectors.groupingBy(accounts::of, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(it -> each.put(it, RunningBalance.of(it, null)));
        return each.values().stream().mapToLong(RunningBalance::breakCount).sum() >= whole.breakCount()
                ? List.of(whole)
                : each.entrySet().stream()
                        .filter(it -> it.getKey().stream().anyMatch(this::isChosen))
                        .map(Map.Entry::getValue)
                        .toList();
    }

    private @Nullable BigDecimal inTitles(FileRow.Role balance) {
        return cells.titles()
                .stated(balance)
                .flatMap(cell -> AccountingField.AMOUNTS.stream()
                        .filter(cells::has)
                        .findFirst()
                        .map(it -> cells.number(cell, it)))
                .orElse(null);
    }
}
