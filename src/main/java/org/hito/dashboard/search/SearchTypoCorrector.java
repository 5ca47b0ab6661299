package org.hito.dashboard.search;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.SearchPatterns;

/** Corrects a one-letter typo in a search term, using the words of given texts as its dictionary. */
record SearchTypoCorrector(SearchTerms terms) {

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");
    private static final Pattern DIGIT = Pattern.compile("\\p{N}");

    /** Beside a number, a word of up to this length may be the prefix of a reference, as in "FACT 204". */
    private static final int PREFIX = 4;

    boolean isCorrectable() {
        return terms.words().stream().anyMatch(this::isCorrectable);
    }

    boolean isCorrectable(SearchWord word) {
        return word.isCorrectable()
                && (word.text().length() > PREFIX
                        || !DIGIT.matcher(terms.text()).find());
    }

    /** A similar text matches at least one of these {@code LIKE} patterns. */
    List<String> indexPatterns() {
        return longest().typoPatterns();
    }

    /** A similar text matches all of these regular expressions. */
    List<String> regexes() {
        return terms.words().stream().map(this::regex).toList();
    }

    String regex(SearchWord word) {
        return isCorrectable(word) ? word.regex() + "|" + word.typoRegex() : word.regex();
    }

    /** Two shorter searches, so that the typo is in only one of them. */
    List<String> halves() {
        SearchWord longest = longest();
        SearchTerms rest = new SearchTerms(
                terms.words().stream().filter(it -> !it.equals(longest)).toList());
        return rest.isSpecific() ? List.of(longest.stem(), rest.stems()) : longest.halves();
    }

    /** The corrected search that matches most of the texts. */
    Optional<String> correct(Stream<String> texts) {
        Map<SearchWord, Pattern> typos = terms.words().stream()
                .distinct()
                .filter(this::isCorrectable)
                .collect(Collectors.toMap(Function.identity(), it -> Pattern.compile(it.typoRegex())));
        Map<String, Long> counts = texts.flatMap(text -> corrections(text, typos))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    private Stream<String> corrections(String text, Map<SearchWord, Pattern> typos) {
        List<SearchWord> missing = terms.missingIn(text);
        Pattern typo = missing.size() == 1 ? typos.get(missing.get(0)) : null;
        if (typo == null) {
            return Stream.empty();
        }
        return WORD.matcher(text)
                .results()
                .map(it -> it.group().toLowerCase(Locale.ROOT))
                .filter(it -> typo.matcher(SearchPatterns.plainFullText(it)).matches()
                        && !DIGIT.matcher(it).find())
                .map(right -> terms.words().stream()
                        .map(it -> missing.contains(it) ? right : it.text())
                        .collect(Collectors.joining(" ")));
    }

    private SearchWord longest() {
        return terms.words().stream()
                .filter(this::isCorrectable)
                .max(Comparator.comparingInt(it -> it.text().length()))
                .orElseThrow();
    }
}
