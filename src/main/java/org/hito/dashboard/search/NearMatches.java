package org.hito.dashboard.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.UserAccessScope;
import org.hito.platform.text.SearchPatterns;

/**
 * Ranks passages for a search whose words are not all in one of them, such as a question. A word also counts if it is in the
 * passage's label, or in the name of its record or initiative.
 *
 * @param words without those that carry no subject
 */
record NearMatches(List<SearchWord> words) {

    static final String TYPE = "near";

    /** Begins the words of labels in the index, which sets them apart from those of texts. */
    static final String LABEL = "#";

    private static final int MOST_WORDS = 8;

    /** Shorter words must match whole, because they begin too many others. */
    private static final int PREFIX = 5;

    private static final Set<String> FILLERS = Set.of("""
            que por para como cual cuales cuanto cuanta cuantos cuantas cuando donde quien quienes porque los las del una uno con sin
            sus fue son era hay esta este sobre the and for was were are does did what why who how when where which with about many much
            """.split("\\s+"));

    static boolean isFiller(String word) {
        return FILLERS.contains(word);
    }

    static NearMatches of(SearchTerms terms) {
        return new NearMatches(SearchWord.runs(terms.text())
                .filter(it -> !isFiller(it))
                .distinct()
                .limit(MOST_WORDS)
                .map(SearchWord::new)
                .toList());
    }

    /** The same search without one word each, for names and titles. At least two words remain. */
    Stream<String> shorterSearches() {
        return words.stream()
                .filter(_ -> words.size() > 2)
                .map(left -> new SearchTerms(
                                words.stream().filter(it -> !it.equals(left)).toList())
                        .text());
    }

    /** A query for the {@code place} of each entry that has a word, with the number of words that it or its initiative has. */
    String places(UserAccessScope scope) {
        String found = words.stream()
                .map(it ->
                        "SELECT ctid, initiative, %s AS word FROM search_entry WHERE words @@ (SELECT CAST(%s AS tsquery))"
                                .formatted(scope.parameter(it.stem()), scope.parameter(tsquery(it))))
                .collect(Collectors.joining(" UNION ALL "));
        return """
                SELECT f.ctid AS place, (SELECT count(*) FROM unnest(%s) wanted
                  WHERE wanted = ANY (f.words) OR strpos(i.search_text, wanted) > 0) AS score
                FROM (SELECT ctid, initiative, array_agg(word) AS words FROM (%s) one GROUP BY 1, 2) f
                  LEFT JOIN initiative_view i ON i.id = f.initiative
                """.formatted(
                        scope.parameter(words.stream().map(SearchWord::stem).toArray(String[]::new)), found);
    }

    private static String tsquery(SearchWord word) {
        Stream<String> forms = word.stem().length() >= PREFIX
                ? Stream.of(word.stem() + "':*")
                : Stream.concat(Stream.of("", "s", "es").map(it -> word.text() + it), word.otherForms().stream())
                        .map(it -> it + "'");
        return forms.flatMap(it -> Stream.of("'" + it, "'" + LABEL + it)).collect(Collectors.joining(" | "));
    }

    /**
     * The best first: by their number of words, by how rare those are among these passages, and by how often they occur.
     *
     * @param own the text and label, which must have one of the words
     * @param context the names of its record and initiative
     */
    <T> Stream<T> rank(List<T> passages, int least, Function<T, String> own, Function<T, String> context) {
        List<Pattern> patterns = words.stream()
                .map(it -> Pattern.compile(it.stem().length() >= PREFIX ? "(?<![a-z])" + it.stem() : it.wholeRegex()))
                .toList();
        Map<Pattern, Integer> frequency = new HashMap<>();
        record Scored<T>(T passage, List<Pattern> inText, long all, long repeats) {}
        List<Scored<T>> scored = new ArrayList<>();
        for (T passage : passages) {
            String text = SearchPatterns.plainFullText(own.apply(passage));
            List<Pattern> inText =
                    patterns.stream().filter(it -> it.matcher(text).find()).toList();
            if (!inText.isEmpty()) {
                inText.forEach(it -> frequency.merge(it, 1, Integer::sum));
                String names = SearchPatterns.plainFullText(context.apply(passage));
                long all = patterns.stream()
                        .filter(it -> inText.contains(it) || it.matcher(names).find())
                        .count();
                // A word that names the initiative or record says nothing more about one of its passages.
                List<Pattern> telling =
                        inText.stream().filter(it -> !it.matcher(names).find()).toList();
                scored.add(new Scored<>(
                        passage,
                        telling,
                        all,
                        telling.stream()
                                .mapToLong(it -> it.matcher(text).results().count())
                                .sum()));
            }
        }
        return scored.stream()
                .filter(it -> it.all() >= least)
                .sorted(Comparator.<Scored<T>>comparingLong(it -> -it.all())
                        .thenComparingDouble(it -> it.inText().stream()
                                .mapToDouble(word -> -1.0 / frequency.getOrDefault(word, 1))
                                .sum())
                        .thenComparingLong(it -> -it.repeats()))
                .map(Scored::passage);
    }
}
