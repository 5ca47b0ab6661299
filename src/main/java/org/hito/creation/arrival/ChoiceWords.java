package org.hito.creation.arrival;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.platform.PlainName;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Other words that people write for the choices of the form, and for sums, in both languages whatever the reader speaks. */
@Component
class ChoiceWords {

    private static final List<Locale> LOCALES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final MessageSource texts;

    ChoiceWords(MessageSource texts) {
        this.texts = texts;
    }

    /** The choice that is meant, or the cell as it was written. */
    String meant(FormField field, String cell) {
        String typed = PlainName.of(cell);
        return field.options().stream()
                .map(FormOption::value)
                .filter(it -> words("creation.arrival.also." + it).anyMatch(typed::equals))
                .findFirst()
                .orElse(cell);
    }

    /** What can be written into a column. */
    static String possible(FormField field) {
        return field.options().stream().map(FormOption::label).collect(Collectors.joining("; "));
    }

    /** A line that adds up those above it. A firm may be called Total: then something was chosen for it. */
    boolean sum(SheetPart part, Sheet.Line line, Map<String, Integer> columns) {
        String first = PlainName.of(line.label());
        boolean chosen = part.fields().stream()
                .filter(it -> it.type() == FieldType.SELECT)
                .flatMap(it -> Stream.ofNullable(columns.get(it.key())))
                .anyMatch(it -> !line.cell(it).isEmpty());
        return words("actor.import.sums").anyMatch(it -> first.equals(it) || !chosen && first.startsWith(it + " "));
    }

    private Stream<String> words(String code) {
        return LOCALES.stream()
                .flatMap(it -> Arrays.stream(
                        String.valueOf(texts.getMessage(code, null, "", it)).split("\\|")))
                .map(PlainName::of)
                .filter(it -> !it.isEmpty());
    }
}
