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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.RowNames;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.value.StatedUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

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
        RELATED,
        /** The label or a usual word as the main noun of a longer heading: "Actividades programadas" for "Acción". */
        EXTENDED,
        /** The same at the other end of the heading: "Entidad responsable" for "Responsable". */
        MENTIONED;

        /** Whether the heading has further words, so that the user should check the match. */
        boolean isProposal() {
            return compareTo(EXTENDED) >= 0;
        }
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

    private static final int LONGEST_PHRASE = 8;
    /** "Nombre del indicador" is about the indicator. */
    private static final Pattern LEAD_IN =
            Pattern.compile("^(nombres?|descripcion|name|description) (de la|de l[oa]s|del?|of the|of) ");

    private static final Pattern COMPLEMENT = Pattern.compile(" (del?|por|para|en|of|for|by|in) .*");
    /** "Actividad 1" is the name of a row, while "Meta 2027" is a heading. */
    private static final Pattern ROW_NUMBER = Pattern.compile("\\b\\d{1,3}\\b");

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
        return firstUnique(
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
                .or(() -> known == null ? matchLonger(heading) : Optional.empty());
    }

    /** Spanish puts the main noun first, and English puts it last. */
    private Optional<Match> matchLonger(String heading) {
        String plain = NameNormaliser.of(BRACKETS.matcher(heading).replaceAll(" "));
        String subject = LEAD_IN.matcher(plain).replaceFirst("");
        List<String> all = List.of(subject.split(" "));
        if (all.size() > LONGEST_PHRASE || ROW_NUMBER.matcher(plain).find()) {
            return Optional.empty();
        }
        List<String> main = List.of(COMPLEMENT.matcher(subject).replaceFirst("").split(" "));
        List<String> starts = IntStream.rangeClosed(1, all.size())
                .mapToObj(it -> String.join(" ", all.subList(0, it)))
                .toList();
        List<String> ends = IntStream.range(0, main.size())
                .mapToObj(it -> String.join(" ", main.subList(it, main.size())))
                .toList();
        Set<String> words = words(subject);
        if (!Collections.disjoint(words, DATE_WORDS)) {
            return firstUnique(matches(
                    Closeness.EXTENDED,
                    it -> it.type() == FieldType.DATE
                            && (words.containsAll(telling(it, words(it.label()))) || hasRelated(it, starts))));
        }
        boolean english = LocaleContextHolder.getLocale().getLanguage().equals("en");
        List<String> nouns = english ? ends : starts;
        List<String> others = english ? starts : ends;
        return firstUnique(
                matches(Closeness.EXTENDED, it -> hasLabel(it, nouns)),
                matches(Closeness.EXTENDED, it -> hasRelated(it, nouns)),
                matches(Closeness.MENTIONED, it -> hasLabel(it, others)),
                matches(Closeness.MENTIONED, it -> hasRelated(it, others)));
    }

    /** A label such as "De" or "A" occurs in too many headings. */
    private static boolean hasLabel(FormField field, List<String> phrases) {
        Set<String> label = words(field.label());
        return field.label().length() > 2
                && !label.isEmpty()
                && phrases.stream().anyMatch(it -> words(it).equals(label));
    }

    private static boolean hasRelated(FormField field, List<String> phrases) {
        return phrases.stream().anyMatch(it -> RelatedHeadings.fit(field, it));
    }

    @SafeVarargs
    private static Optional<Match> firstUnique(List<Match>... candidates) {
        for (List<Match> matches : candidates) {
            if (!matches.isEmpty()) {
                return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
            }
        }
        return Optional.empty();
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
