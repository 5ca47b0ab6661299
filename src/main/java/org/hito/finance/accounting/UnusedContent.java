package org.hito.finance.accounting;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import java.util.LinkedHashMap;
import java.util.Comparator;
import org.hito.finance.ledger.Spendings;
import org.hito.spreadsheet.value.NumberColumn;
import java.util.List;
import java.util.Optional;
import java.math.BigDecimal;
import java.util.stream.Collectors;
import org.hito.spreadsheet.mapping.MappedSheet;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.Cell;

/** Says what an accounting file holds beside its fields, so that a person can see a distinction or an amount that no rule knows. */
final class UnusedContent {

    static final String GROUPS = "UNUSED_GROUPS";
    static final String AMOUNTS = "UNUSED_AMOUNTS";

    private static final int MAX_COLUMNS = 3;
    private static final int MAX_VALUES = 4;

    private UnusedContent() {}

    static Stream<Remark> of(AccountingSheet sheet) {
        List<FileRow> rows = sheet.rows().all().stream()
                .filter(it -> sheet.leftOut(it).isEmpty())
                .toList();
        return Stream.concat(
                amounts(sheet.cells().sheet()),
                sheet.selection().groups().stream()
                        .filter(it -> it.unused()
                                && it.kind() == RowGroups.Kind.OTHER
                                && it.canChoose()
                                && sheet.selection().chosen(it).isEmpty())
                        .flatMap(it -> groups(it, rows).stream())
                        .limit(MAX_COLUMNS));
    }

    /** The rarest values come first, because they are the exceptions. */
    private static Optional<Remark> groups(RowGroups column, List<FileRow> rows) {
        Map<String, List<FileRow>> byValue =
                rows.stream().collect(Collectors.groupingBy(column::of, LinkedHashMap::new, Collectors.toList()));
        List<String> values = byValue.entrySet().stream()
                .filter(it -> it.getKey().chars().anyMatch(Character::isLetter))
                .sorted(Comparator.comparingInt(it -> it.getValue().size()))
                .map(it -> it.getKey() + " ("
                        + CashTotal.print(CashTotal.of(it.getValue()).gross()) + ")")
                .toList();
        if (byValue.size() < 2 || values.isEmpty()) {
            return Optional.empty();
        }
        String listed = values.stream()
                .limit(MAX_VALUES)
                .collect(Collectors.joining("; ", "", values.size() > MAX_VALUES ? "; …" : ""));
        return Optional.of(Remark.of(GROUPS, Message.of("accounting.warning.unused-groups", column.name(), listed)));
    }

    /** Such as the second of two tables that stand side by side. */
    private static Stream<Remark> amounts(MappedSheet sheet) {
        List<@Nullable String> recognised = sheet.target().recognise(sheet.sheet());
        return sheet.unusedColumns().stream()
                .filter(column -> AccountingField.AMOUNTS.stream()
                        .anyMatch(it -> it.name().equals(recognised.get(column))))
                .flatMap(column -> {
                    List<Cell> cells = sheet.sheet().lines().stream()
                            .filter(it -> RowWording.of(it).isEmpty())
                            .map(it -> it.typed(column))
                            .toList();
                    NumberColumn numbers = NumberColumn.of(cells, null);
                    return cells.stream()
                            .flatMap(it -> Stream.ofNullable(
                                    numbers.read(it, Spendings.CURRENCY).value()))
                            .map(BigDecimal::abs)
                            .reduce(BigDecimal::add)
                            .filter(it -> it.signum() > 0)
                            .map(it -> Remark.of(
                                            AMOUNTS,
                                            Message.of(
                                                    "accounting.warning.unused-amounts",
                                                    sheet.names(List.of(column)),
                                                    CashTotal.print(it)))
                                    .inColumns(List.of(column)))
                            .stream();
                });
    }
}
