package org.hito.finance.accounting;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.SwappedDates;

/**
 * Restores dates that a spreadsheet program converted in the wrong order. One that expects the day first turns 4/6, for 6 April, into 4
 * June. It turns 4/30 into April 1930, and leaves 4/30/2026 as text.
 */
final class ConvertedDates {

    private static final int MONTHS = 12;
    private static final int CENTURY = 100;

    private final MappedSheet sheet;
    private final Map<Integer, LocalDate> restored = new TreeMap<>();

    ConvertedDates(MappedSheet sheet) {
        this.sheet = sheet;
        List<Sheet.Line> lines = sheet.sheet().lines();
        List<LocalDate> days = lines.stream()
                .map(this::cell)
                .filter(it -> it.type() == Cell.Type.DATE)
                .flatMap(it -> Stream.ofNullable(it.date()))
                .toList();
        if (days.isEmpty() || days.stream().anyMatch(it -> it.getDayOfMonth() > MONTHS)) {
            return;
        }
        // The program added the year in which the file was opened.
        int year = days.get(0).getYear();
        lines.forEach(line -> dayTakenForAYear(cell(line), year).ifPresent(it -> restored.put(line.number(), it)));
        if (!restored.isEmpty()
                || !SwappedDates.rows(
                                sheet.sheet(),
                                sheet.columns(AccountingField.DAY.name()).get(0))
                        .isEmpty()) {
            lines.forEach(line -> swapped(cell(line)).ifPresent(it -> restored.put(line.number(), it)));
        }
    }

    /** Empty if no date looks converted. */
    Optional<Question> question() {
        return sheet.sheet().lines().stream()
                .filter(it -> cell(it).type() == Cell.Type.DATE && restored.containsKey(it.number()))
                .findFirst()
                .or(() -> sheet.sheet().lines().stream()
                        .filter(it -> restored.containsKey(it.number()))
                        .findFirst())
                .map(example -> Question.of(
                        NotationQuestions.CONVERTED_DATES,
                        Message.of("accounting.question.converted", example.number()),
                        NotationQuestions.dateOptions(
                                Objects.requireNonNull(restored.get(example.number())),
                                Objects.requireNonNull(cell(example).date())),
                        sheet.answers()));
    }

    /** The row's date as the bank wrote it, once the user has said that the dates were swapped. */
    Cell of(Sheet.Line line) {
        boolean swapped = NotationQuestions.SWAPPED.equals(sheet.answers().get(NotationQuestions.CONVERTED_DATES));
        LocalDate original = swapped ? restored.get(line.number()) : null;
        return original == null ? cell(line) : Cell.of(original);
    }

    private static Optional<LocalDate> swapped(Cell cell) {
        return Optional.ofNullable(
                        cell.type() == Cell.Type.DATE
                                ? SwappedDates.restored(cell).date()
                                : null)
                .filter(it -> !it.equals(cell.date()));
    }

    private static Optional<LocalDate> dayTakenForAYear(Cell cell, int year) {
        return Optional.ofNullable(cell.type() == Cell.Type.MONTH ? cell.date() : null)
                .filter(it -> it.getYear() % CENTURY > MONTHS
                        && YearMonth.of(year, it.getMonth()).isValidDay(it.getYear() % CENTURY))
                .map(it -> LocalDate.of(year, it.getMonth(), it.getYear() % CENTURY));
    }

    private Cell cell(Sheet.Line line) {
        return sheet.cell(line, AccountingField.DAY.name());
    }
}
