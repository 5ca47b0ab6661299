package org.hito.dashboard.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.PassageSource;
import org.hito.initiative.UserAccessScope;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A search as the index of passages takes it.
 *
 * @param patterns a passage matches if its plain text has all of them
 * @param words for each of the longest search words, the indexed words that match it. They come from all records, so no user may see them
 */
record PassageQuery(List<Pattern> patterns, Map<SearchWord, List<String>> words, SearchTerms terms) {

    private static final int LOOKED_UP = 4;

    /** The index takes seconds for a fragment of thousands of words. It is so common that reading records in order is faster. */
    private static final int FEW = 50;

    static PassageQuery of(SearchTerms terms, JdbcClient jdbc) {
        return of(terms, SearchWord::regex, it -> List.of("%" + it.stem() + "%"), jdbc);
    }

    static PassageQuery withTypo(SearchTypoCorrector corrector, JdbcClient jdbc) {
        return of(
                corrector.terms(),
                corrector::regex,
                it -> Stream.concat(
                                Stream.of("%" + it.stem() + "%"),
                                corrector.isCorrectable(it) ? it.typoPatterns().stream() : Stream.empty())
                        .toList(),
                jdbc);
    }

    private static PassageQuery of(
            SearchTerms terms,
            Function<SearchWord, String> regex,
            Function<SearchWord, List<String>> like,
            JdbcClient jdbc) {
        Map<SearchWord, List<String>> words = new LinkedHashMap<>();
        terms.words().stream()
                .flatMap(it -> SearchWord.runs(it.text()))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .limit(LOOKED_UP)
                .map(SearchWord::new)
                .forEach(it -> words.put(
                        it,
                        jdbc.sql("""
                        SELECT DISTINCT word FROM unnest(CAST((SELECT ?) AS text[])) wanted, search_word
                        WHERE ' ' || word LIKE wanted AND coalesce(word ~ ?, false)
                        """)
                                .params(like.apply(it).toArray(String[]::new), regex.apply(it))
                                .query(String.class)
                                .list()));
        return new PassageQuery(
                terms.words().stream().map(regex).map(Pattern::compile).toList(), words, terms);
    }

    /** This search for whole words and their plurals, and then itself unless that finds the same. */
    List<PassageQuery> wholeWordsFirst() {
        Map<SearchWord, List<String>> whole = new LinkedHashMap<>(words);
        List<Pattern> exact = new ArrayList<>(patterns);
        for (int i = 0; i < exact.size(); i++) {
            SearchWord word = terms.words().get(i);
            if (words.containsKey(word)) {
                Pattern pattern = Pattern.compile(word.wholeRegex());
                exact.set(i, pattern);
                whole.computeIfPresent(
                        word,
                        (_, all) -> all.stream().filter(pattern.asPredicate()).toList());
            }
        }
        return whole.equals(words) ? List.of(this) : List.of(new PassageQuery(exact, whole, terms), this);
    }

    /** Whether nothing can match. Words of one or two letters alone find no passage. */
    boolean isEmpty() {
        return words.isEmpty() || words.containsValue(List.of());
    }

    boolean matches(String text) {
        String plain = SearchPatterns.plainFullText(text);
        return patterns.stream().allMatch(it -> it.matcher(plain).find());
    }

    /** An SQL condition on {@code words} that their index answers. The subquery hides the words from the planner. */
    String inOneRecord(UserAccessScope scope, List<PassageSource> sources) {
        List<String> markers = sources.stream().map(PassageIndex::marker).toList();
        return narrow().isEmpty()
                ? "true"
                : "words @@ " + tsquery(Stream.concat(narrow().stream(), Stream.of(markers)), " & ", scope);
    }

    /** The rest of the condition, which has to read a record's {@code words}; null if there is none. */
    @Nullable
    String onReading(UserAccessScope scope) {
        List<String> conditions = new ArrayList<>();
        if (narrow().size() > 1) {
            conditions.add("words @@ " + tsquery(narrow().stream(), " <0> ", scope));
        }
        words.values().stream()
                .filter(it -> it.size() > FEW)
                .forEach(it -> conditions.add(
                        "EXISTS (SELECT 1 FROM unnest(tsvector_to_array(words)) word WHERE (word IN (SELECT unnest(%s))) IS TRUE)"
                                .formatted(scope.parameter(it.toArray(String[]::new)))));
        return conditions.isEmpty() ? null : String.join(" AND ", conditions);
    }

    private List<List<String>> narrow() {
        return words.values().stream().filter(it -> it.size() <= FEW).toList();
    }

    /** Indexed words have no quotes or backslashes, so they need no escaping. */
    private static String tsquery(Stream<List<String>> alternatives, String operator, UserAccessScope scope) {
        String query =
                alternatives.map(it -> "('" + String.join("' | '", it) + "')").collect(Collectors.joining(operator));
        return "(SELECT CAST(%s AS tsquery))".formatted(scope.parameter(query));
    }
}
