package org.hito.finance.accounting;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.finance.accounting.FileRow.Role;
import org.hito.form.typed.DateRange;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NumberColumn;
import org.hito.spreadsheet.value.VoidMark;

/** Gives each row of an accounting file its role and its amounts, including the rows that the common reader has skipped. */
final class FileRows {

    private static final List<AccountingField> DESCRIPTIONS = List.of(
            AccountingField.CONCEPT, AccountingField.PAYEE, AccountingField.THIRD_PARTY, AccountingField.INVOICE);

    private final RowCells cells;
    private final MappedSheet sheet;
    private final boolean negativeExpenses;
    private final List<FileRow> rows = new ArrayList<>();

    FileRows(RowCells cells) {
        this.cells = cells;
        this.sheet = cells.sheet();
        Sheet table = sheet.sheet();
        int otherTable = table.left().stream()
                .filter(it -> it.kind() == IgnoredPart.Kind.OTHER_TABLE)
                .mapToInt(IgnoredPart::line)
                .min()
                .orElse(Integer.MAX_VALUE);
        Map<Sheet.Line, Role> roles = new TreeMap<>(Comparator.comparingInt(Sheet.Line::number));
        Stream.concat(
                        table.lines().stream(),
                        table.skipped().stream()
                                .filter(it -> it.number() > table.headingRow())
                                .limit(AccountingFileReader.MAX_ROWS))
                .forEach(it -> roles.put(it, it.number() >= otherTable ? Role.OTHER_TABLE : role(it)));
        // The first row of a file without headings is an entry like the others.
        table.headingRows().stream()
                .filter(it -> isDated(it) && !amounts(it).isEmpty())
                .forEach(it -> roles.put(it, role(it)));
        negativeExpenses = roles.entrySet().stream()
                        .filter(it -> it.getValue() == Role.ENTRY)
                        .mapToInt(it -> expenseSign(it.getKey()))
                        .sum()
                < 0;
        Map<String, Integer> seen = new HashMap<>();
        roles.forEach((line, role) -> {
            String content = content(line);
            rows.add(row(line, role, DigestUtils.sha256Hex(content + seen.merge(content, 1, Integer::sum))));
        });
    }

    /** In the order of the file. */
    List<FileRow> all() {
        return rows;
    }

    /** A file may write its expenses with a minus sign. The less common sign marks a reversal, as does a negative receipt. */
    boolean isReversed(boolean expense, BigDecimal value) {
        return (value.signum() < 0) != (expense && negativeExpenses);
    }

    boolean hasReversedSign(Sheet.Line line) {
        return amounts(line).entrySet().stream()
                .anyMatch(it -> isReversed(cells.isExpense(line, it.getKey(), it.getValue()), it.getValue()));
    }

    private Role role(Sheet.Line line) {
        if (RowDecision.about(sheet, line.number()).includes()) {
            return Role.ENTRY;
        }
        if (cells.titles().isRepeatedBy(line)
                || sheet.sheet().headingRows().stream()
                        .anyMatch(it -> it.cells().equals(line.cells()) && !isDated(it))) {
            return Role.TEXT;
        }
        if (VoidMark.isIn(line) || cells.saysYes(line, AccountingField.VOID)) {
            return Role.VOID;
        }
        if (!isDated(line)) {
            boolean hasFigure = AccountingField.AMOUNTS.stream()
                    .map(it -> sheet.cell(line, it.name()))
                    .anyMatch(it -> NumberColumn.isNumber(it)
                            || (!it.copy() && it.text().matches(".*[\\d#].*")));
            return RowWording.ofUndated(line)
                    .filter(it -> hasFigure || it != Role.TOTAL)
                    .orElse(hasFigure ? Role.ENTRY : Role.TEXT);
        }
        // "Saldo final" can be the concept of a last payment, and a firm can be called Total. Such a row has a type or
        // says more.
        boolean described = cells.side(line) != null
                || (!cells.voucher(line).isEmpty() && !cells.thirdParty(line).isEmpty())
                || DESCRIPTIONS.stream()
                        .map(it -> cells.text(line, it))
                        .anyMatch(it -> !it.isEmpty() && RowWording.of(it).isEmpty());
        return RowWording.of(line)
                .filter(it -> !described || amounts(line).isEmpty())
                .orElse(Role.ENTRY);
    }

    private boolean isDated(Sheet.Line line) {
        return cells.date(line).value() != null;
    }

    private FileRow row(Sheet.Line line, Role role, String hash) {
        CashTotal cash = CashTotal.ZERO;
        Map<AccountingField, BigDecimal> amounts = role == Role.TEXT ? Map.of() : amounts(line);
        for (Map.Entry<AccountingField, BigDecimal> amount : amounts.entrySet()) {
            BigDecimal value = amount.getValue();
            boolean expense = cells.isExpense(line, amount.getKey(), value);
            cash = cash.plus(CashTotal.of(expense != (role == Role.ENTRY && isReversed(expense, value)), value.abs()));
        }
        BigDecimal balance = cells.number(line, AccountingField.BALANCE);
        if (balance == null
                && (role == Role.BALANCE || role == Role.OPENING_BALANCE)
                && AccountingField.AMOUNTS.stream().anyMatch(it -> cells.number(line, it) != null)) {
            balance = amounts.getOrDefault(AccountingField.AMOUNT, cash.net());
        }
        DateRange date = cells.date(line).value();
        return new FileRow(line, role, date == null ? null : date.last(), cash, cells.currency(line), balance, hash);
    }

    private int expenseSign(Sheet.Line line) {
        return amounts(line).entrySet().stream()
                .filter(it -> cells.isExpense(line, it.getKey(), it.getValue()))
                .mapToInt(it -> it.getValue().signum())
                .sum();
    }

    /** Those that are not zero. */
    private Map<AccountingField, BigDecimal> amounts(Sheet.Line line) {
        Map<AccountingField, BigDecimal> amounts = new EnumMap<>(AccountingField.class);
        for (AccountingField field : AccountingField.AMOUNTS) {
            BigDecimal value = cells.number(line, field);
            if (value != null && value.signum() != 0) {
                amounts.put(field, value);
            }
        }
        return amounts;
    }

    /** A running balance or a row counter depends on where the export begins, so only the other fields count. A value in pesos may be added later. */
    private String content(Sheet.Line line) {
        return Stream.of(AccountingField.values())
                .filter(it -> it != AccountingField.BALANCE && it != AccountingField.PESO_VALUE)
                .map(it -> cells.text(line, it) + "\n")
                .collect(Collectors.joining());
    }
}
