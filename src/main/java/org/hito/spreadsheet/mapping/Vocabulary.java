package org.hito.spreadsheet.mapping;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/**
 * A dictionary that maps the headings and names in a spreadsheet to their meanings. It ignores case, accents and
 * punctuation. The first meaning added for a word wins. The values of choices have {@link ChoiceWords}.
 */
public final class Vocabulary<T> {

    private static final List<Locale> LANGUAGES = List.of(Locale.forLanguageTag("es"), Locale.ENGLISH);

    private final Map<String, T> meanings = new HashMap<>();

    /** Recognises each constant by its name, its label {@code Type.NAME} and its synonyms {@code Type.NAME.also}. */
    public static <E extends Enum<E>> Vocabulary<E> of(MessageSource texts, Class<E> type) {
        Vocabulary<E> vocabulary = new Vocabulary<>();
        for (E constant : type.getEnumConstants()) {
            vocabulary.add(constant, words(texts, Message.of(constant).key()));
        }
        for (E constant : type.getEnumConstants()) {
            vocabulary.add(constant, words(texts, Message.of(constant).key() + ".also"));
            vocabulary.add(constant, List.of(constant.name()));
        }
        return vocabulary;
    }

    /** The Spanish and English texts of a key, split at {@code |}. A missing key has none. */
    public static List<String> words(MessageSource texts, String key) {
        return LANGUAGES.stream()
                .flatMap(it -> Stream.ofNullable(texts.getMessage(key, null, null, it)))
                .flatMap(it -> Stream.of(it.split("\\|")))
                .toList();
    }

    public Vocabulary<T> add(T meaning, Collection<String> words) {
        words.stream()
                .map(NameNormaliser::of)
                .filter(it -> !it.isEmpty())
                .forEach(it -> meanings.putIfAbsent(it, meaning));
        return this;
    }

    public @Nullable T find(String written) {
        return meanings.get(NameNormaliser.of(written));
    }

    /** The number of different meanings in a row. */
    public int count(List<String> row) {
        return (int)
                row.stream().map(this::find).filter(Objects::nonNull).distinct().count();
    }

    /** A copy with other meanings. A word whose meaning becomes null is dropped. */
    public <R> Vocabulary<R> map(Function<T, @Nullable R> convert) {
        Vocabulary<R> copy = new Vocabulary<>();
        meanings.forEach((word, meaning) -> copy.meanings.computeIfAbsent(word, it -> convert.apply(meaning)));
        return copy;
    }
}
