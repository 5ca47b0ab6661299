package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NumberColumn;
import org.jspecify.annotations.Nullable;

/** Compares the entries with the summary that a bank prints above or below them, such as "Total abonos" and "Total retiros". */
final class StatedTotals {

    private static final Pattern RECEIPTS =
            Pattern.compile("total (de )?(abonos|consignaciones|depositos|deposits)\\b.*");
    private static final Pattern EXPENSES = Pattern.compile("total (de )?(cargos|retiros|withdrawals)\\b.*");

    private final RowCells cells;
    private final Map<Integer, Sheet.Line> lines = new TreeMap<>();

    StatedTotals(RowCells cells, List<FileRow> rows) {
        this.cells = cells;
        Sheet sheet = cells.sheet().sheet();
        sheet.skipped().stream()
                .limit(AccountingFileReader.MAX_ROWS)
                .filter(it -> it.number() < sheet.headingRow())
                .forEach(it -> lines.put(it.number(), it));
        rows.stream().filter(it -> it.day() == null).forEach(it -> lines.put(it.number(), it.line()));
    }

    List<FileCheck> compare(CashTotal entries) {
        return Stream.concat(
                        compare(RECEIPTS, entries.received()).stream(), compare(EXPENSES, entries.spent()).stream())
                .toList();
    }

    private Optional<FileCheck> compare(Pattern label, BigDecimal sum) {
        for (Sheet.Line line : lines.values()) {
            for (int column = 0; column < line.width(); column++) {
                BigDecimal stated =
                        label.matcher(NameNormaliser.of(line.cell(column))).matches() ? below(line, column) : null;
                if (stated != null) {
                    return Optional.of(
                            stated.abs().compareTo(sum) == 0
                                    ? FileCheck.agreeing(FileCheck.TOTAL, "totals")
                                    : FileCheck.differing(
                                            FileCheck.TOTAL,
                                            line.number() + 1,
                                            "total.differs",
                                            line.number() + 1,
                                            CashTotal.print(stated.abs()),
                                            CashTotal.print(sum)));
                }
            }
        }
        return Optional.empty();
    }

    private @Nullable BigDecimal below(Sheet.Line line, int column) {
        Sheet.Line next = lines.get(line.number() + 1);
        return next == null || line.typedCells().anyMatch(NumberColumn::isNumber)
                ? null
                : cells.number(next.typed(column), AccountingField.AMOUNT);
    }
}
