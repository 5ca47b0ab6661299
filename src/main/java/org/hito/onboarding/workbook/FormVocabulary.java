package org.hito.onboarding.workbook;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.organisation.sheet.Column;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.springframework.context.MessageSource;

/**
 * Matches a workbook's headings and values to the fields and options of the initiative import form. It accepts both
 * languages, and the terms of the organisations export.
 */
final class FormVocabulary {

    static final String ACTORS = "actors";

    private static final Map<String, String> REGISTER_LABELS =
            Map.of("actors.kind", "ActorKind", "actors.size", "FirmSize", "actors.chainLink", "ChainLink");

    private final List<FormSchema> translations;
    private final MessageSource texts;
    private final Map<String, Vocabulary<String>> options = new HashMap<>();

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

    /** The option that a text names, or else the only one that has all its words: "euros" means "Euros (EUR)". */
    Optional<String> option(FormField field, String text) {
        String named =
                options.computeIfAbsent(field.path(), it -> optionWords(field)).find(text);
        if (named != null) {
            return Optional.of(named);
        }
        List<String> typed = words(text);
        List<String> matches = allOptions(field)
                .filter(it -> words(it.label()).containsAll(typed))
                .map(FormOption::value)
                .distinct()
                .toList();
        return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
    }

    private Vocabulary<String> optionWords(FormField field) {
        Vocabulary<String> vocabulary = new Vocabulary<>();
        allOptions(field).forEach(it -> vocabulary.add(it.value(), List.of(it.label(), it.value())));
        String type = REGISTER_LABELS.get(field.path());
        for (FormOption option : field.options()) {
            vocabulary.add(option.value(), Vocabulary.words(texts, "creation.arrival.also." + option.value()));
            if (type != null) {
                vocabulary.add(option.value(), synonyms(type + "." + option.value()));
            }
        }
        return vocabulary;
    }

    private List<String> synonyms(String key) {
        return Stream.of(key, key + ".also")
                .flatMap(it -> Vocabulary.words(texts, it).stream())
                .toList();
    }

    private Stream<FormOption> allOptions(FormField field) {
        return translated(field).flatMap(it -> it.options().stream());
    }

    private Stream<FormField> translated(FormField field) {
        return Stream.concat(Stream.of(field), translations.stream().flatMap(it -> it.field(field.path()).stream()));
    }

    private static List<String> words(String text) {
        return List.of(NameNormaliser.of(text).split(" "));
    }
}
