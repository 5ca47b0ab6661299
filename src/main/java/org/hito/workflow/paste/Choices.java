package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;

/** Reads the choices of one paste by their {@link ChoiceWords}, and reports what it does not take. */
final class Choices {

    private final MessageSource texts;
    private final Map<List<FormOption>, ChoiceWords> words = new HashMap<>();

    Choices(MessageSource texts) {
        this.texts = texts;
    }

    /** The value of the option with this label or value. */
    Optional<String> exact(FormField field, String cell) {
        return words(field).findByLabel(cell);
    }

    /** Whether the text names one option, by any of its words. */
    boolean namesOption(FormField field, String cell) {
        return words(field).find(cell).isPresent();
    }

    /** The value of a select or radio. An unknown or doubtful text stays as it is, and the list then asks about it. */
    String one(FormField field, Sheet.Line line, String cell, PasteReport report) {
        ChoiceWords known = words(field);
        Optional<String> value = known.find(cell);
        // The register lists several chain links for a firm, but a list takes one.
        if (value.isEmpty() && field.key().equals("chainLink")) {
            value = known.several(cell).stream().findFirst().filter(it -> isOption(field, it));
            value.ifPresent(_ -> report.addCell("paste.first-value", line, field, cell));
        }
        if (value.isEmpty() && !known.doubts(cell).isEmpty()) {
            report.addCell("paste.doubtful-value", line, field, cell);
        }
        return value.orElse(cell);
    }

    /** The values of a checklist or tag list. */
    List<String> several(FormField field, Sheet.Line line, String cell, PasteReport report) {
        List<String> values = new ArrayList<>();
        for (String item : words(field).several(cell)) {
            if (isOption(field, item)) {
                values.add(item);
            } else {
                boolean unknown = words(field).doubts(item).isEmpty();
                report.addCell(unknown ? "paste.unknown-value" : "paste.doubtful-value", line, field, item);
            }
        }
        return values;
    }

    private static boolean isOption(FormField field, String value) {
        return field.options().stream().anyMatch(it -> it.value().equals(value));
    }

    private ChoiceWords words(FormField field) {
        return words.computeIfAbsent(field.options(), it -> ChoiceWords.of(texts, FormOption.labelsByValue(it)));
    }
}
