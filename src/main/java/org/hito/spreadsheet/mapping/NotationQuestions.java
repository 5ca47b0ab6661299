package org.hito.spreadsheet.mapping;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.form.typed.DecimalSign;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.value.ColumnFormat;
import org.hito.spreadsheet.value.StatedScale;
import org.hito.spreadsheet.value.SwappedDates;
import org.hito.spreadsheet.value.ValueText;
import org.springframework.context.i18n.LocaleContextHolder;

/** Builds the questions about how the cells of a column are written. Each gets the name of that column. */
public final class NotationQuestions {

    public static final String SCALE = "scale";
    public static final String CURRENCY = "currency";
    public static final String NO_CURRENCY = "NONE";
    public static final String CONVERTED_DATES = "convertedDates";
    public static final String AS_WRITTEN = "AS_WRITTEN";
    public static final String SWAPPED = "SWAPPED";

    private NotationQuestions() {}

    /**
     * Empty if the cells settle the format.
     *
     * @param local whether the file is in the community's own notation, which then is the answer
     */
    public static <C extends Enum<C>> Optional<Question> format(
            String key, String column, ColumnFormat<C> format, boolean local) {
        if (format.example().isEmpty() || format.basis() == ColumnFormat.Basis.SETTLED) {
            return Optional.empty();
        }
        Map<C, String> readings = format.readings(LocaleContextHolder.getLocale());
        return Optional.of(new Question(
                key,
                Message.of("import.question", column, format.example()),
                readings.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(it -> new Question.Option(
                                it.getKey().name(), reading(it.getKey(), format.example(), it.getValue())))
                        .toList(),
                format.assumed() && !local ? null : format.value().name()));
    }

    private static Message reading(Enum<?> option, String example, String exact) {
        return option instanceof DecimalSign sign
                ? DecimalWording.of(sign, example, exact)
                : Message.of("import.reading." + option.name(), exact);
    }

    public static Question scale(String key, String column, StatedScale scale, String example, Answers answers) {
        return Question.of(
                key,
                Message.of("import.question", column, example),
                List.of(
                        new Question.Option(scale.name(), Message.of("StatedScale." + scale, example)),
                        new Question.Option(AS_WRITTEN, Message.of("StatedScale.AS_WRITTEN", example))),
                answers);
    }

    /**
     * A title or a footnote may name a currency for another reason than to say that of the values.
     *
     * @param otherwise the answer if it does
     */
    public static Question currencyOfNote(String key, String currency, String otherwise, Answers answers) {
        return Question.of(
                key,
                Message.of("import.question.currency", currency),
                List.of(
                        new Question.Option(currency, Message.of("import.question.currency.yes", currency)),
                        new Question.Option(otherwise, Message.of("import.question.currency.no"))),
                answers);
    }

    /** @param example a stored date whose day and month a spreadsheet program may have swapped */
    public static Question swappedDates(String key, String column, Cell example, Answers answers) {
        LocalDate stored = LocalDate.parse(example.text());
        LocalDate restored = LocalDate.parse(SwappedDates.restored(example).text());
        return Question.of(key, Message.of("import.question.swapped", column), dateOptions(restored, stored), answers)
                .withCode("DATES_SWAPPED");
    }

    /** The two readings of a date that a spreadsheet program may have converted. */
    public static List<Question.Option> dateOptions(LocalDate restored, LocalDate stored) {
        return List.of(dateOption(SWAPPED, restored), dateOption("AS_STORED", stored));
    }

    private static Question.Option dateOption(String value, LocalDate date) {
        String shown = ValueText.date(date, LocaleContextHolder.getLocale());
        return new Question.Option(value, Message.of("import.question.swapped." + value, shown));
    }
}
