package org.hito.results.importing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.typed.QuantityParser;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.NotationQuestions;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.NamedCurrency;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.StatedScale;
import org.hito.spreadsheet.value.ValueError;
import org.hito.spreadsheet.value.ValueText;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * Compares the unit that a file states for its values with that of their indicator. Another currency is an error. Any other
 * difference is a question, which is asked once for each indicator and unit.
 */
final class UnitChoice {

    private static final String CONVERT = "CONVERT";

    private record Difference(UUID id, String name, String unit, String written) {

        Difference(Indicator indicator, String written) {
            this(indicator.id(), indicator.name(), indicator.unit(), written);
        }
    }

    private final MappedSheet mapped;
    private final Map<Difference, List<ValueCell>> all = new LinkedHashMap<>();
    private final Map<Difference, Question> questions = new LinkedHashMap<>();

    UnitChoice(MappedSheet mapped, List<ValueCell> cells, SeriesChoice series) {
        this.mapped = mapped;
        for (ValueCell cell : cells) {
            Indicator indicator = series.indicator(cell);
            if (indicator != null && cell.column() != null && !series.skips(cell)) {
                all.computeIfAbsent(difference(cell, indicator), it -> new ArrayList<>())
                        .add(cell);
            }
        }
        all.forEach((it, same) -> {
            if (!QuantityParser.isSameUnit(it.written, it.unit) && !NamedCurrency.differ(it.written, it.unit)) {
                questions.put(it, question(it, same));
            }
        });
    }

    private static Difference difference(ValueCell cell, Indicator indicator) {
        String text = cell.amount().text();
        if (QuantityParser.hasOtherSymbol(text, indicator.unit())) {
            return new Difference(indicator, text.contains("%") ? "%" : "$");
        }
        NamedCurrency format = cell.amount().currency();
        boolean unexpected = format != null && cell.unit().isEmpty() && NamedCurrency.in(indicator.unit()) == null;
        return new Difference(indicator, unexpected ? String.valueOf(format) : cell.unit());
    }

    private Question question(Difference difference, List<ValueCell> cells) {
        ValueCell first = cells.get(0);
        int column = Objects.requireNonNull(first.column());
        String unit = difference.unit;
        int scale = QuantityParser.scale(difference.written);
        boolean convertible = scale != QuantityParser.scale(unit);
        String key = mapped.answerKey(convertible ? NotationQuestions.SCALE : "unit", Sheet.letter(column));
        boolean taken = questions.values().stream().map(Question::key).anyMatch(key::equals);
        List<Question.Option> options = new ArrayList<>();
        if (convertible) {
            String name = Stream.of(StatedScale.values())
                    .filter(it -> it.zeros() == scale)
                    .map(Enum::name)
                    .findFirst()
                    .orElse(CONVERT);
            options.add(new Question.Option(
                    name, Message.of("measurement.import.unit.convert", example(first, scale, unit), unit)));
        }
        options.add(new Question.Option(
                NotationQuestions.AS_WRITTEN,
                Message.of("measurement.import.unit.as-written", example(first, null, unit), unit)));
        options.add(new Question.Option(Question.LEAVE_OUT, Message.of("import.question.rows.leave-out")));
        Message text = Message.of(
                "measurement.import.unit",
                difference.name,
                unit,
                difference.written,
                first.amount().text());
        return Question.of(taken ? key + "." + first.row() : key, text, options, mapped.answers())
                .withCode(convertible ? Question.OPEN : "OTHER_UNIT")
                .inColumns(List.of(column))
                .inRows(cells.stream().map(ValueCell::row).toList());
    }

    private String example(ValueCell cell, @Nullable Integer scale, String unit) {
        BigDecimal value = read(cell, scale, unit).value();
        return value == null ? cell.amount().text() : ValueText.number(value, LocaleContextHolder.getLocale());
    }

    Collection<Question> questions() {
        return questions.values();
    }

    /** Whether a value is an error because it is in this currency. */
    boolean rejects(String currency) {
        return all.keySet().stream()
                .anyMatch(
                        it -> NamedCurrency.differ(it.written, it.unit) && !NamedCurrency.differ(it.written, currency));
    }

    /** Other values of the same row stay. */
    boolean leavesOut(ValueCell cell, @Nullable Indicator indicator) {
        return indicator != null && Question.LEAVE_OUT.equals(answer(difference(cell, indicator)));
    }

    /** The value in the unit of its indicator. */
    Reading<BigDecimal> read(ValueCell cell, @Nullable Indicator indicator) {
        if (indicator == null) {
            return read(cell, null, "");
        }
        Difference difference = difference(cell, indicator);
        if (NamedCurrency.differ(difference.written, difference.unit)) {
            return new Reading<>(null, ValueError.OTHER_CURRENCY, false, false);
        }
        boolean converted = !answer(difference).equals(NotationQuestions.AS_WRITTEN)
                && !answer(difference).isEmpty();
        return read(cell, converted ? QuantityParser.scale(difference.written) : null, indicator.unit());
    }

    private String answer(Difference difference) {
        return Optional.ofNullable(questions.get(difference))
                .flatMap(Question::chosen)
                .map(Question.Option::value)
                .orElse("");
    }

    private Reading<BigDecimal> read(ValueCell cell, @Nullable Integer scale, String unit) {
        Integer column = cell.column();
        String field = column == null
                ? MeasurementField.VALUE.name()
                : Objects.requireNonNull(mapped.field(column)).key();
        return mapped.numbers(field).stated(scale, null).read(cell.amount().copy() ? Cell.EMPTY : cell.amount(), unit);
    }
}
