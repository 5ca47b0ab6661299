package org.hito.platform.i18n;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.ReloadableResourceBundleMessageSource;

/** The application's message source. It also supports regional overrides and searching messages by word. */
public class SearchableMessageSource extends ReloadableResourceBundleMessageSource {

    private volatile Map<String, String> first = Map.of();
    private volatile Locale language = Locale.ROOT;

    /** The normalised messages for searching, by key. They do not change while Hito runs. */
    private final Map<Locale, Map<String, String>> plain = new ConcurrentHashMap<>();

    private final Map<String, SortedSet<String>> behind = new ConcurrentHashMap<>();

    /** Sets messages of one language that override the bundled ones. An empty message removes the bundled one. */
    public void override(Map<String, String> texts, Locale language) {
        this.language = language;
        this.first = Map.copyOf(texts);
    }

    @Override
    protected @Nullable String resolveCodeWithoutArguments(String code, Locale locale) {
        String own = locale.getLanguage().equals(language.getLanguage()) ? first.get(code) : null;
        if (own != null) {
            return own.isEmpty() ? null : own;
        }
        return super.resolveCodeWithoutArguments(code, locale);
    }

    /** Returns the bundled message, ignoring regional overrides. */
    public @Nullable String shipped(String code, Locale locale) {
        return super.resolveCodeWithoutArguments(code, locale);
    }

    /**
     * Returns the keys of the messages that contain the word in this language.
     *
     * @param word in lower case and without accents
     */
    public Set<String> keysContaining(String word, Locale locale) {
        return plain.computeIfAbsent(locale, this::plain).entrySet().stream()
                .filter(it -> it.getValue().contains(word))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Map<String, String> plain(Locale locale) {
        return texts(locale)
                .collect(Collectors.toMap(
                        it -> String.valueOf(it.getKey()),
                        it -> SearchPatterns.plainFullText(String.valueOf(it.getValue()))));
    }

    /** Returns the remainders of all keys that start with the prefix, sorted alphabetically. */
    public SortedSet<String> keySuffixes(String prefix) {
        return behind.computeIfAbsent(prefix, it -> Collections.unmodifiableSortedSet(endsOfKeys(it)));
    }

    private SortedSet<String> endsOfKeys(String prefix) {
        return texts(Locale.ROOT)
                .map(it -> String.valueOf(it.getKey()))
                .filter(it -> it.startsWith(prefix))
                .map(it -> it.substring(prefix.length()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Stream<Map.Entry<Object, Object>> texts(Locale locale) {
        Properties texts = getMergedProperties(locale).getProperties();
        return texts == null ? Stream.empty() : texts.entrySet().stream();
    }
}
