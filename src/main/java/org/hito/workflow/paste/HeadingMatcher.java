package org.hito.workflow.paste;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.RowNames;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.value.StatedUnit;
import org.jspecify.annotations.Nullable;

/** Finds the field of a list that a column heading names. */
final class HeadingMatcher {

    /** From the best to the worst. */
    enum Closeness {
        LABEL,
        /** The key, or the label with words that add nothing: "Fecha de inicio" for "Inicio". */
        NEAR,
        /** The label's first word and perhaps others: "Eje" for "Eje estratégico". */
        SHORTENED,
        /** Another usual word: "Valor" for "Monto". */
        RELATED
    }

    record Match(FormField field, Closeness closeness) {}

    private static final int LONGEST = 200;
    private static final Pattern BRACKETS = Pattern.compile("\\([^()]*+\\)");
    private static final Pattern PLURAL = Pattern.compile("(?<=\\p{L}{3})(es|s|e)$");
    private static final Set<String> FILLERS = Set.of("de", "del", "la", "las", "el", "los", "en", "of", "the", "in");
    private static final Map<String, String> SYNONYMS = Map.of(
            "inicial", "inicio", "comienzo", "inicio", "final", "fin", "finalizacion", "fin", "terminacion", "fin");
    private static final Set<String> DATE_WORDS = words("fecha date");
    private static final Set<String> NAME_WORDS = words("nombre name");

    private final List<FormField> fields;
    private final @Nullable FormField name;
    private final Set<String> rowWords;
    private final ListVocabulary vocabulary;

    /** A column "Compromiso" does not hold the organisation by which a commitment is named. */
    private final boolean rowNamesItsField;

    HeadingMatcher(FormField list, ListVocabulary vocabulary) {
        this.fields = FormField.flatten(list.children());
        this.name = RowNames.field(list).orElse(null);
        this.rowWords = words(list.properties().getOrDefault("row", ""));
        this.vocabulary = vocabulary;
        this.rowNamesItsField = name == null
                || !name.holdsOrganisation()
                || RelatedHeadings.isOrganisation(
                        NameNormaliser.of(list.properties().getOrDefault("row", "")));
    }

    /** Empty if no field fits, or if several fit equally well. */
    Optional<Match> match(String heading, List<String> headings) {
        String plain = NameNormaliser.of(heading);
        if (plain.isEmpty() || heading.length() > LONGEST) {
            return Optional.empty();
        }
        String known = vocabulary.field(heading, headings);
        String bare = NameNormaliser.of(StatedUnit.withoutUnit(heading));
        Set<String> words = words(heading);
        return Stream.of(
                        matches(
                                Closeness.LABEL,
                                it -> NameNormaliser.of(it.label()).equals(plain)),
                        matches(Closeness.LABEL, it -> it.key().equals(known)),
                        matches(Closeness.NEAR, it -> it.key().equalsIgnoreCase(heading)),
                        matches(
                                Closeness.NEAR,
                                it -> !words.isEmpty() && words(it.label()).equals(words)),
                        matches(Closeness.NEAR, it -> isNear(it, words)),
                        matches(Closeness.SHORTENED, it -> isShortened(it, words)),
                        matches(Closeness.RELATED, it -> RelatedHeadings.fit(it, plain)),
                        matches(
                                Closeness.RELATED,
                                it -> it.money()
                                        && (RelatedHeadings.fit(it, bare)
                                                || NameNormaliser.of(it.label()).equals(bare))))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .filter(it -> it.size() == 1)
                .map(it -> it.get(0));
    }

    /** Whether the text is certainly a heading, even if the list has no field for it. */
    boolean isKnown(String heading) {
        return vocabulary.field(heading, List.of()) != null
                || match(heading, List.of())
                        .filter(it -> it.closeness().compareTo(Closeness.SHORTENED) < 0)
                        .isPresent();
    }

    private List<Match> matches(Closeness closeness, Predicate<FormField> test) {
        return fields.stream().filter(test).map(it -> new Match(it, closeness)).toList();
    }

    private boolean isNear(FormField field, Set<String> heading) {
        Set<String> telling = telling(field, heading);
        return telling.isEmpty()
                ? !heading.isEmpty()
                        && field.equals(name)
                        && (rowNamesItsField || Collections.disjoint(heading, rowWords))
                : telling.equals(telling(field, words(field.label())));
    }

    private boolean isShortened(FormField field, Set<String> heading) {
        Set<String> label = telling(field, words(field.label()));
        Set<String> telling = telling(field, heading);
        return telling.isEmpty()
                ? field.type() == FieldType.DATE && !Collections.disjoint(heading, DATE_WORDS)
                : label.containsAll(telling)
                        && telling.contains(label.iterator().next());
    }

    /** Removes the words that fit any field of this kind, such as the name of the row. */
    private Set<String> telling(FormField field, Set<String> words) {
        Set<String> telling = new LinkedHashSet<>(words);
        telling.removeAll(rowWords);
        telling.removeAll(field.type() == FieldType.DATE ? DATE_WORDS : field.equals(name) ? NAME_WORDS : Set.of());
        return telling;
    }

    /** The stems of the words outside brackets, in order. */
    private static Set<String> words(String text) {
        return Stream.of(NameNormaliser.of(BRACKETS.matcher(text).replaceAll(" "))
                        .split(" "))
                .filter(it -> !it.isEmpty() && !FILLERS.contains(it))
                .map(it -> PLURAL.matcher(SYNONYMS.getOrDefault(it, it)).replaceFirst(""))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
