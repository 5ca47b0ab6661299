package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;

/** Finds the options that the text of a cell means. */
record Choices(ListVocabulary vocabulary) {

    private static final Pattern BETWEEN_ITEMS = Pattern.compile("[;|\n•]");
    private static final Pattern WITHIN_PHRASE = Pattern.compile("[,/]| (?:y|e|and) ");

    /** The option with this label, value or synonym. A label may lack its remark in brackets, but no other part. */
    Optional<FormOption> exact(FormField field, String cell) {
        String typed = NameNormaliser.of(cell);
        List<String> synonyms = vocabulary.options(field.key(), cell);
        return only(field, it -> it.label().equals(cell))
                .or(() -> only(
                        field,
                        it -> !typed.isEmpty() && NameNormaliser.of(it.label()).equals(typed)))
                .or(() -> only(field, it -> it.value().equalsIgnoreCase(cell)))
                .or(() -> only(field, it -> synonyms.equals(List.of(it.value()))))
                .or(() ->
                        only(field, it -> !typed.isEmpty() && withoutRemark(it).equals(typed)));
    }

    /** The value of a select or radio. An unknown text stays as it is, and the list then asks about it. */
    String one(FormField field, Sheet.Line line, String cell, PasteReport report) {
        Optional<FormOption> option = exact(field, cell);
        if (option.isEmpty()) {
            option = vocabulary.options(field.key(), cell).stream().findFirst().flatMap(first -> exact(field, first));
            option.ifPresent(it -> report.addCell("paste.first-value", line, field, cell));
        }
        return option.map(FormOption::value).orElse(cell);
    }

    /** The values of a checklist or tag list. A label may itself contain a comma. */
    List<String> several(FormField field, Sheet.Line line, String cell, PasteReport report) {
        List<String> values = new ArrayList<>();
        split(field, cell, BETWEEN_ITEMS)
                .flatMap(it -> split(field, it, WITHIN_PHRASE))
                .forEach(label -> exact(field, label)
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

    private static String withoutRemark(FormOption option) {
        return NameNormaliser.of(option.label().split(" \\(", 2)[0]);
    }

    private static Optional<FormOption> only(FormField field, Predicate<FormOption> test) {
        List<FormOption> found = field.options().stream().filter(test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
