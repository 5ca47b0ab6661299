package org.hito.dashboard.search;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.SearchPatterns;

/** The words of a search, in lower case and without accents. */
record SearchTerms(List<SearchWord> words) {

    private static final Pattern LETTER_OR_DIGIT = Pattern.compile("[\\p{L}\\p{N}]");
    private static final Pattern OUTER_PUNCTUATION = Pattern.compile("^[^\\p{L}\\p{N}]+|[^\\p{L}\\p{N}]+$");

    /** Punctuation around a word is ignored, so that a name can be pasted with its quotation marks. */
    static SearchTerms of(String typed) {
        return new SearchTerms(Arrays.stream(SearchPatterns.plain(typed).split("[\\s\\p{Z}]+"))
                .filter(LETTER_OR_DIGIT.asPredicate())
                .map(word -> new SearchWord(OUTER_PUNCTUATION.matcher(word).replaceAll("")))
                .toList());
    }

    /** The same, but a tax id in any spelling becomes the digits that are stored. */
    static SearchTerms ofTaxIdOrName(String typed) {
        return TaxId.read(typed)
                .map(it -> new SearchTerms(List.of(new SearchWord(it.taxId().digits()))))
                .orElseGet(() -> of(typed));
    }

    /** Drops a first word that names the type, so that "sesión promotor" finds sessions of the promoter council. */
    SearchTerms withoutTypeName(String pluralLabel) {
        String label = SearchPatterns.plain(pluralLabel).split(" ", 2)[0];
        boolean named = !words.isEmpty()
                && Stream.of("", "s", "es")
                        .anyMatch(it -> label.equals(words.get(0).text() + it));
        return named ? new SearchTerms(words.subList(1, words.size())) : this;
    }

    SearchTerms withoutFillers() {
        return new SearchTerms(
                words.stream().filter(it -> !NearMatches.isFiller(it.text())).toList());
    }

    /** The {@code LIKE} patterns to look up in a trigram index. It can find one or two letters only at the start of a word. */
    List<String> indexPatterns() {
        List<String> patterns = SearchPatterns.mostSelective(stems());
        List<String> indexed =
                patterns.stream().filter(SearchPatterns::isIndexed).toList();
        return indexed.isEmpty()
                ? patterns.stream().map(it -> "% " + it.substring(1)).toList()
                : indexed;
    }

    String text() {
        return words.stream().map(SearchWord::text).collect(Collectors.joining(" "));
    }

    /** The words without the endings that differ between singular and plural. */
    String stems() {
        return words.stream().map(SearchWord::stem).collect(Collectors.joining(" "));
    }

    /** Whether a word has at least three letters or digits. Shorter words occur almost everywhere. */
    boolean isSpecific() {
        return SearchPatterns.isIndexed(text());
    }

    boolean matches(String text) {
        return missingIn(text).isEmpty();
    }

    /** Whether the text contains at least one of the specific words. */
    boolean overlaps(String text) {
        String plain = SearchPatterns.plainFullText(text);
        return words.stream().anyMatch(it -> SearchPatterns.isIndexed(it.text()) && it.isIn(plain));
    }

    /** How well a sentence matches: by the number of specific words that it has, and then by those that it has as whole words. */
    long score(String text) {
        String plain = SearchPatterns.plainFullText(text);
        return words.stream()
                .filter(it -> SearchPatterns.isIndexed(it.text()) && it.isIn(plain))
                .mapToLong(it -> plain.contains(" " + it.stem()) || plain.startsWith(it.stem()) ? 3 : 2)
                .sum();
    }

    List<SearchWord> missingIn(String text) {
        String plain = SearchPatterns.plainFullText(text);
        return words.stream().filter(it -> !it.isIn(plain)).toList();
    }
}
