package org.hito.spreadsheet.mapping;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * The words by which a cell names the options of a choice, for every importer and paste. They are an option's labels, its value,
 * and the synonyms {@code <Type>.<VALUE>.also} of {@code i18n/choices}, in both languages. A word that fits several options
 * names none.
 */
public final class ChoiceWords {

    /** The types of choice that forms offer. A field has the words of a type that has most of its values. */
    private static final List<String> TYPES = List.of(
            "ActorKind",
            "ChainLink",
            "CommitmentKind",
            "ContributionSource",
            "ContributionStatus",
            "FirmSize",
            "Frequency",
            "InKind",
            "Level",
            "NamedCurrency",
            "Phase",
            "ResultArea",
            "ResultLevel",
            "StrategicAxis");

    /** From the strongest to the weakest, because a label may contain a weaker one. */
    private static final List<Pattern> SEPARATORS =
            Stream.of(";", "[\n|•]", "[,/]").map(Pattern::compile).toList();

    private static final Pattern CONJUNCTION = Pattern.compile(" (?:y|e|and) ");
    private static final Pattern REMARK = Pattern.compile("(?s)( \\(|[:,] ).*");
    private static final Pattern PLURAL = Pattern.compile("(?<=\\p{L}{3})(ies|[aeo]s|s|[aeoy])\\b");
    private static final int LONGEST_LIST = 2_000;

    /** One way to compare a cell with the options. */
    private record Index(UnaryOperator<String> key, Map<String, Set<String>> values) {

        static Index of(UnaryOperator<String> key, Collection<String> values, Function<String, Stream<String>> words) {
            Map<String, Set<String>> index = new HashMap<>();
            values.forEach(value -> words.apply(value)
                    .map(key)
                    .filter(it -> !it.isEmpty())
                    .forEach(it -> index.computeIfAbsent(it, _ -> new LinkedHashSet<>())
                            .add(value)));
            return new Index(key, index);
        }

        List<String> find(String text) {
            return List.copyOf(values.getOrDefault(key.apply(text), Set.of()));
        }
    }

    private final Map<String, Message> options;
    private final Map<String, List<String>> labels;
    private final List<Index> indexes;
    private final Function<String, @Nullable String> answers;

    private ChoiceWords(
            Map<String, Message> options,
            Map<String, List<String>> labels,
            List<Index> indexes,
            Function<String, @Nullable String> answers) {
        this.options = options;
        this.labels = labels;
        this.indexes = indexes;
        this.answers = answers;
    }

    /** For the constants of an enum, whose labels are the messages {@code <Type>.<VALUE>}. */
    public static ChoiceWords of(MessageSource texts, Class<? extends Enum<?>> type) {
        Map<String, Message> options = new LinkedHashMap<>();
        Stream.of(type.getEnumConstants()).forEach(it -> options.put(it.name(), Message.of(it)));
        return of(texts, options, Map.of(), List.of(type.getSimpleName()));
    }

    /** @param labels of a form's options by value, the one in the user's language first */
    public static ChoiceWords of(MessageSource texts, Map<String, List<String>> labels) {
        Map<String, Message> options = new LinkedHashMap<>();
        labels.forEach((value, own) -> options.put(value, Message.text(own.getFirst())));
        return of(
                texts,
                options,
                labels,
                TYPES.stream().filter(it -> hasMost(texts, it, labels.keySet())).toList());
    }

    private static boolean hasMost(MessageSource texts, String type, Set<String> values) {
        long known = values.stream()
                .filter(it -> Stream.of("", ".also")
                        .anyMatch(suffix -> !Vocabulary.words(texts, type + "." + it + suffix)
                                .isEmpty()))
                .count();
        return known > Math.max(1, values.size() / 2);
    }

    private static ChoiceWords of(
            MessageSource texts, Map<String, Message> options, Map<String, List<String>> own, List<String> types) {
        Map<String, List<String>> labels = new LinkedHashMap<>();
        Map<String, List<String>> synonyms = new HashMap<>();
        for (String value : options.keySet()) {
            List<String> names = new ArrayList<>(own.getOrDefault(value, List.of()));
            List<String> others = new ArrayList<>();
            for (String type : types) {
                names.addAll(Vocabulary.words(texts, type + "." + value));
                others.addAll(Vocabulary.words(texts, type + "." + value + ".also"));
            }
            names.forEach(it -> others.add(REMARK.matcher(it).replaceFirst("")));
            labels.put(value, names);
            synonyms.put(value, others);
        }
        Set<String> values = options.keySet();
        List<Index> indexes = List.of(
                Index.of(String::strip, values, in(own)),
                Index.of(NameNormaliser::of, values, in(own)),
                Index.of(NameNormaliser::of, values, in(labels)),
                Index.of(NameNormaliser::of, values, Stream::of),
                Index.of(NameNormaliser::of, values, in(synonyms)),
                Index.of(ChoiceWords::singular, values, in(synonyms)));
        return new ChoiceWords(options, labels, indexes, _ -> null);
    }

    private static Function<String, Stream<String>> in(Map<String, List<String>> words) {
        return value -> words.getOrDefault(value, List.of()).stream();
    }

    /** Equal for a word's singular and its plural, in either gender. */
    private static String singular(String text) {
        return PLURAL.matcher(NameNormaliser.of(text)).replaceAll("");
    }

    /** A copy that takes a plural only if it is listed. */
    public ChoiceWords withoutPlurals() {
        return new ChoiceWords(options, labels, indexes.subList(0, indexes.size() - 1), answers);
    }

    /** @param chosen the value that the user chose for a doubtful text, or null */
    ChoiceWords answeredBy(Function<String, @Nullable String> chosen) {
        return new ChoiceWords(options, labels, indexes, chosen);
    }

    /** The value of the one option that the text names. */
    public Optional<String> find(String text) {
        List<String> meanings = meanings(text);
        return meanings.size() == 1
                ? Optional.of(meanings.getFirst())
                : Optional.ofNullable(answers.apply(text))
                        .filter(it -> candidates(text).contains(it));
    }

    public <E extends Enum<E>> @Nullable E find(String text, Class<E> type) {
        return find(text).map(it -> Enum.valueOf(type, it)).orElse(null);
    }

    /** The value that the text names, or else the text itself, which a form then rejects. */
    public String valueOrText(String text) {
        return find(text).orElse(text);
    }

    /** Like {@link #find}, without the synonyms. Some of those, such as "Municipio", are also headings. */
    public Optional<String> findByLabel(String text) {
        String plain = NameNormaliser.of(text);
        return find(text)
                .filter(value -> Stream.concat(Stream.of(value), in(labels).apply(value))
                        .flatMap(it -> Stream.of(it, REMARK.matcher(it).replaceFirst("")))
                        .anyMatch(it -> NameNormaliser.of(it).equals(plain)));
    }

    /**
     * The options among which the user has to choose. A text is doubtful if it is a word of several options, or only a part of
     * a label. Empty if it is clear or unknown.
     */
    public List<Question.Option> doubts(String text) {
        return candidates(text).stream()
                .map(it -> new Question.Option(it, options.getOrDefault(it, Message.text(it))))
                .toList();
    }

    private List<String> candidates(String text) {
        List<String> meanings = meanings(text);
        if (!meanings.isEmpty()) {
            return meanings.size() == 1 ? List.of() : meanings;
        }
        List<String> typed = words(text);
        List<String> containing = options.keySet().stream()
                .filter(value ->
                        in(labels).apply(value).anyMatch(it -> words(it).containsAll(typed)))
                .toList();
        if (typed.stream().allMatch(it -> it.length() < 3)) {
            return List.of();
        }
        // The only label with these words may still mean something else, as "No aplica" does for "aplica".
        return containing.size() == 1 ? List.copyOf(options.keySet()) : containing;
    }

    private static List<String> words(String text) {
        return List.of(singular(text).split(" "));
    }

    private List<String> meanings(String text) {
        return indexes.stream()
                .map(it -> it.find(text))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The {@linkplain #valueOrText values or texts} of a cell that may list several options. */
    public List<String> several(String cell) {
        return items(cell).map(this::valueOrText).distinct().toList();
    }

    /** The texts that a cell lists. */
    Stream<String> items(String cell) {
        Stream<String> items = Stream.of(cell.strip()).filter(it -> !it.isEmpty());
        if (cell.length() > LONGEST_LIST) {
            return items;
        }
        for (Pattern separator : SEPARATORS) {
            items = items.flatMap(it -> isKnown(it) ? Stream.of(it) : split(it, separator));
        }
        return items.flatMap(it -> !isKnown(it) && split(it, CONJUNCTION).anyMatch(this::isKnown)
                ? split(it, CONJUNCTION)
                : Stream.of(it));
    }

    private boolean isKnown(String text) {
        return !meanings(text).isEmpty();
    }

    private static Stream<String> split(String text, Pattern separator) {
        return separator.splitAsStream(text).map(String::strip).filter(it -> !it.isEmpty());
    }
}
