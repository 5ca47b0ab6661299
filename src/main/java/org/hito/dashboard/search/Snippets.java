package org.hito.dashboard.search;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.platform.text.Excerpts;

/** Cuts from a passage the sentences with the search words, and marks those words. */
public final class Snippets {

    private static final int LONGEST = 280;
    private static final int LEAD = 90;
    private static final int SENTENCES = 3;
    private static final String OMISSION = " […] ";
    private static final Pattern SENTENCE_END = Pattern.compile("\\s*\\R\\s*|(?<=[^\\s.]{3}[.!?])\\s+(?=[\\p{Lu}¿¡])");

    /** From a word's first letter to its last, so that "PR-2026" is one. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}](?:\\S*[\\p{L}\\p{M}\\p{N}])?");

    /** @param marked whether it is one of the search words */
    public record Piece(String text, boolean marked) {}

    private final SearchTerms search;

    public Snippets(String search) {
        this.search = SearchTerms.of(search).withoutFillers();
    }

    /** The sentence with the most words, and others only for the words that it lacks. */
    static String cut(String passage, SearchTerms terms) {
        List<String> sentences = List.of(SENTENCE_END.split(passage.strip()));
        SortedMap<Integer, String> chosen = new TreeMap<>();
        SearchTerms missing = terms;
        for (int n = 0; n < SENTENCES && (n == 0 || missing.overlaps(passage)); n++) {
            SearchTerms wanted = missing;
            int best = 0;
            long most = 0;
            for (int i = 0; i < sentences.size(); i++) {
                long score = wanted.score(sentences.get(i));
                if (score > most) {
                    most = score;
                    best = i;
                }
            }
            String shown = window(sentences.get(best), wanted);
            chosen.merge(best, shown, (first, more) -> first.equals(more) ? first : first + " " + more);
            missing = new SearchTerms(wanted.missingIn(shown));
        }
        return String.join(OMISSION, chosen.values());
    }

    private static String window(String sentence, SearchTerms terms) {
        int first = matches(sentence, terms).findFirst().map(MatchResult::start).orElse(0);
        int start = sentence.length() <= LONGEST || first <= LEAD
                ? 0
                : Math.min(first, sentence.indexOf(' ', first - LEAD) + 1);
        return (start == 0 ? "" : OMISSION.stripLeading())
                + Excerpts.wholeWordsWithin(sentence.substring(start), LONGEST);
    }

    public List<Piece> marked(String snippet) {
        List<Piece> pieces = new ArrayList<>();
        int end = 0;
        for (MatchResult word : matches(snippet, search).toList()) {
            pieces.add(new Piece(snippet.substring(end, word.start()), false));
            pieces.add(new Piece(word.group(), true));
            end = word.end();
        }
        pieces.add(new Piece(snippet.substring(end), false));
        return pieces;
    }

    /** The address with a text fragment, from which a browser scrolls to the search words and highlights the words around it. */
    public String link(String url, String snippet) {
        return Stream.of(snippet.split("\\[…]|[·•]"))
                .max(Comparator.comparingLong(search::score))
                .flatMap(part -> matches(part, search).findFirst().map(it -> around(part, it)))
                .map(it -> URLEncoder.encode(it, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("-", "%2D"))
                .map(it -> url + (url.contains("#") ? "" : "#") + ":~:text=" + it)
                .orElse(url);
    }

    private static String around(String text, MatchResult word) {
        List<MatchResult> near = WORD.matcher(text)
                .results()
                .filter(it -> it.end() > word.start() - LEAD / 3 && it.start() < word.end() + LEAD / 3)
                .toList();
        return text.substring(near.getFirst().start(), near.getLast().end());
    }

    private static Stream<MatchResult> matches(String text, SearchTerms terms) {
        return WORD.matcher(text).results().filter(it -> terms.overlaps(it.group()));
    }
}
