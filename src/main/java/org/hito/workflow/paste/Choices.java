package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.platform.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;

/** Finds the options that the text of a cell means. */
record Choices(ListVocabulary vocabulary) {

    private static final Pattern BETWEEN_ITEMS = Pattern.compile("[;|\n•]");
    private static final Pattern WITHIN_PHRASE = Pattern.compile("[,/]| (?:y|e|and) ");

    /** The option with this label, value or synonym. */
    Optional<FormOption> exact(FormField field, String cell) {
        String typed = NameNormaliser.of(cell);
        List<String> synonyms = vocabulary.options(field.key(), cell);
        return only(field, it -> it.label().equals(cell))
                .or(() -> only(
                        field,
                        it -> !typed.isEmpty() && NameNormaliser.of(it.label()).equals(typed)))
                .or(() -> only(field, it -> it.value().equalsIgnoreCase(cell)))
                .or(() -> only(field, it -> synonyms.equals(List.of(it.value()))));
    }

    /** The value of a select or radio. An unknown text stays as it is. */
    String one(FormField field, Sheet.Line line, String cell, PasteReport report) {
        Optional<FormOption> option = find(field, line, cell, report);
        if (option.isEmpty()) {
            option = vocabulary.options(field.key(), cell).stream().findFirst().flatMap(first -> exact(field, first)
                    .or(() -> partial(field, first)));
            option.ifPresent(it -> report.addCell("paste.first-value", line, field, cell));
        }
        return option.map(FormOption::value).orElse(cell);
    }

    /** The values of a checklist or tag list. A label may itself contain a comma. */
    List<String> several(FormField field, Sheet.Line line, String cell, PasteReport report) {
        List<String> values = new ArrayList<>();
        split(field, cell, BETWEEN_ITEMS)
                .flatMap(it -> split(field, it, WITHIN_PHRASE))
                .forEach(label -> find(field, line, label, report)
                        .ifPresentOrElse(
                                it -> values.add(it.value()),
                                () -> report.addCell("paste.unknown-value", line, field, label)));
        return values.stream().distinct().toList();
    }

    private Stream<String> split(FormField field, String text, Pattern separator) {
        return exact(field, text).isPresent()
                ? Stream.of(text)
                : separator.splitAsStream(text).map(String::strip).filter(it -> !it.isEmpty());
    }

    private Optional<FormOption> find(FormField field, Sheet.Line line, String cell, PasteReport report) {
        return exact(field, cell).or(() -> {
            Optional<FormOption> partial = partial(field, cell);
            partial.ifPresent(it -> report.addAssumed(line, field, cell, it.label()));
            return partial;
        });
    }

    /** The only option whose label contains these words without negating them. */
    private static Optional<FormOption> partial(FormField field, String cell) {
        String words = " " + NameNormaliser.of(cell) + " ";
        return only(field, it -> spaced(it).contains(words)).filter(it -> Stream.of(" no", " not", " sin")
                .noneMatch(not -> spaced(it).contains(not + words)));
    }

    private static String spaced(FormOption option) {
        return " " + NameNormaliser.of(option.label()) + " ";
    }

    private static Optional<FormOption> only(FormField field, Predicate<FormOption> test) {
        List<FormOption> found = field.options().stream().filter(test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
