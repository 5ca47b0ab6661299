package org.hito.onboarding.workbook;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.organisation.sheet.Column;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.springframework.context.MessageSource;

/**
 * Matches a workbook's headings and values to the fields and options of the initiative import form. It accepts both
 * languages, and the terms of the organisations export.
 */
final class FormVocabulary {

    static final String ACTORS = "actors";

    private final List<FormSchema> translations;
    private final MessageSource texts;
    private final Map<String, ChoiceWords> options = new HashMap<>();

    FormVocabulary(List<FormSchema> translations, MessageSource texts) {
        this.translations = translations;
        this.texts = texts;
    }

    /** Maps the form's own labels to the keys of their fields. */
    Vocabulary<String> labels(SheetPart part) {
        Vocabulary<String> labels = new Vocabulary<>();
        part.fields().stream()
                .flatMap(this::translated)
                .forEach(it -> labels.add(it.key(), List.of(it.label(), it.key())));
        return labels;
    }

    /** The labels, and for participants also the headings that the organisations importer knows. */
    Vocabulary<String> headings(SheetPart part) {
        Vocabulary<String> headings = labels(part);
        if (part.list().equals(ACTORS)) {
            for (Column column : EnumSet.complementOf(EnumSet.of(Column.CHECK_DIGIT))) {
                String key = column == Column.CHAIN_LINKS ? "chainLink" : column.field();
                if (part.fields().stream().anyMatch(it -> it.key().equals(key))) {
                    headings.add(key, synonyms(Message.of(column).key()));
                }
            }
        }
        return headings;
    }

    /** The words of a field's options, with their labels in both languages. */
    ChoiceWords choices(FormField field) {
        return options.computeIfAbsent(
                field.path(),
                _ -> ChoiceWords.of(
                        texts,
                        FormOption.labelsByValue(translated(field)
                                .flatMap(it -> it.options().stream())
                                .toList())));
    }

    private List<String> synonyms(String key) {
        return Stream.of(key, key + ".also")
                .flatMap(it -> Vocabulary.words(texts, it).stream())
                .toList();
    }

    private Stream<FormField> translated(FormField field) {
        return Stream.concat(Stream.of(field), translations.stream().flatMap(it -> it.field(field.path()).stream()));
    }
}
