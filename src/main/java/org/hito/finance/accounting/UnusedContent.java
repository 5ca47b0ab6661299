package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.ledger.Spendings;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NumberColumn;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Says what an accounting file holds beside its fields, so that a person can see a distinction or an amount that no rule knows. */
final class UnusedContent {

    static final String GROUPS = "UNUSED_GROUPS";
    static final String COMMENTS = "CELL_COMMENT";
    static final String FOOTNOTE = "NOTE_BELOW_TABLE";
    static final String AMOUNTS = "UNUSED_AMOUNTS";

    private static final int MAX_COLUMNS = 3;
    private static final int MAX_FOOTNOTE = 300;
    private static final int MAX_VALUES = 4;

    private UnusedContent() {}

    static Stream<Remark> of(AccountingSheet sheet) {
        List<FileRow> rows = sheet.rows().all().stream()
                .filter(it -> sheet.leftOut(it).isEmpty())
                .toList();
        return Stream.concat(
                Stream.of(
                                comments(rows),
                                footnotes(sheet.rows().all()),
                                amounts(sheet.cells().sheet()))
                        .flatMap(it -> it),
                sheet.selection().groups().stream()
                        .filter(it -> it.unused()
                                && !sheet.isOwnExport()
                                && it.kind() == RowGroups.Kind.OTHER
                                && sheet.selection().chosen(it).isEmpty())
                        .flatMap(it -> groups(it, rows).stream())
                        .limit(MAX_COLUMNS));
    }

    private static Stream<Remark> comments(List<FileRow> rows) {
        List<Integer> numbers = rows.stream()
                .filter(it -> it.line().commented())
                .map(FileRow::number)
                .toList();
        return Remark.aboutRows(COMMENTS, "accounting.warning.comments", numbers).stream();
    }

    /** A note below the table may explain a colour or an asterisk. */
    private static Stream<Remark> footnotes(List<FileRow> all) {
        int lastEntry = all.stream()
                .filter(FileRow::isEntry)
                .mapToInt(FileRow::number)
                .max()
                .orElse(0);
        List<FileRow> notes = all.stream()
                .filter(it -> it.number() > lastEntry && it.role() == FileRow.Role.TEXT)
                .toList();
        String text = notes.stream().map(FileRow::text).collect(Collectors.joining(" / "));
        return notes.isEmpty()
                ? Stream.empty()
                : Stream.of(Remark.of(
                                FOOTNOTE,
                                Message.of("accounting.warning.footnote", StringUtils.truncate(text, MAX_FOOTNOTE)))
                        .inRows(notes.stream().map(FileRow::number).toList()));
    }

    /** The rarest values come first, because they are the exceptions. Among many, those that differ only in their numbers count as one. */
    private static Optional<Remark> groups(RowGroups column, List<FileRow> rows) {
        Map<String, List<FileRow>> byValue = rows.stream()
                .collect(Collectors.groupingBy(
                        it -> column.canChoose() ? column.of(it) : column.of(it).replaceAll("\\d+", "#"),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> values = byValue.entrySet().stream()
                .sorted(Comparator.comparingInt(it -> it.getValue().size()))
                .map(it -> (it.getKey().equals(RowGroups.BLANK)
                                ? "—"
                                : column.of(it.getValue().get(0))) + " (" + sides(CashTotal.of(it.getValue())) + ")")
                .toList();
        if (byValue.size() < 2
                || byValue.size() == rows.size()
                || String.join("", byValue.keySet()).chars().noneMatch(Character::isLetter)) {
            return Optional.empty();
        }
        String listed = values.stream()
                .limit(MAX_VALUES)
                .collect(Collectors.joining("; ", "", values.size() > MAX_VALUES ? "; …" : ""));
        return Optional.of(Remark.of(GROUPS, Message.of("accounting.warning.unused-groups", column.name(), listed)));
    }

    private static String sides(CashTotal sum) {
        return sum.received().signum() == 0 || sum.spent().signum() == 0
                ? CashTotal.print(sum.gross())
                : "+" + CashTotal.print(sum.received()) + ", −" + CashTotal.print(sum.spent());
    }

    /** Such as the second of two tables that stand side by side. */
    private static Stream<Remark> amounts(MappedSheet sheet) {
        List<@Nullable String> recognised = sheet.target().recognise(sheet.sheet());
        List<Sheet.Line> lines = sheet.sheet().lines().stream()
                .filter(it -> RowWording.of(it).isEmpty())
                .toList();
        return sheet.unusedColumns().stream()
                .flatMap(column -> {
                    List<BigDecimal> values =
                            numbers(lines.stream().map(it -> it.typed(column)).toList());
                    boolean money = AccountingField.AMOUNTS.stream()
                                    .anyMatch(it -> it.name().equals(recognised.get(column)))
                            || looksLikeMoney(sheet.sheet().header().get(column), values);
                    return values.stream()
                            .reduce(BigDecimal::add)
                            .filter(it -> money)
                            .map(it -> Remark.of(
                                            AMOUNTS,
                                            Message.of(
                                                    "accounting.warning.unused-amounts",
                                                    sheet.names(List.of(column)),
                                                    CashTotal.print(it)))
                                    .inColumns(List.of(column)))
                            .stream();
                })
                .limit(MAX_COLUMNS);
    }

    /** Without their signs, and without zeros. */
    private static List<BigDecimal> numbers(List<Cell> cells) {
        NumberColumn reader = NumberColumn.of(cells, null);
        return cells.stream()
                .flatMap(it ->
                        Stream.ofNullable(reader.read(it, Spendings.CURRENCY).value()))
                .map(BigDecimal::abs)
                .filter(it -> it.signum() > 0)
                .toList();
    }

    /** Most amounts in pesos end in two zeros, and few codes do. */
    private static boolean looksLikeMoney(String heading, List<BigDecimal> values) {
        return RowGroups.Kind.of(heading) == RowGroups.Kind.OTHER
                && !NameNormaliser.of(heading).matches(".*\\b(saldo|balance)\\b.*")
                && 2
                                * values.stream()
                                        .filter(it -> it.stripTrailingZeros().scale() <= -2)
                                        .count()
                        > values.size();
    }
}
