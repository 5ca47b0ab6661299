package org.hito.organisation.register;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the most similar name among many. A name is compared only with those that share one of its rarest words, allowing
 * for misspellings, so thousands of names with the same beginning do not slow it down.
 */
final class SimilarNameIndex {

    /** The maximum number of comparisons per name. Names that share the rarest keys come first. */
    private static final int MOST_COMPARED = 60;

    private static final int PLACE_BITS = 24;
    private static final long PLACE = (1L << PLACE_BITS) - 1;

    private final List<String> names;
    private final long[][] parts;

    /** Sorted. Each entry holds the hash of a key and the index of a name, which takes a twentieth of the memory of a map. */
    private final long[] index;

    /** @param names normalised */
    SimilarNameIndex(Collection<String> names) {
        this.names = List.copyOf(names);
        this.parts = new long[this.names.size()][];
        this.index = IntStream.range(0, this.names.size())
                .boxed()
                .flatMapToLong(
                        place -> lookupKeys(this.names.get(place)).stream().mapToLong(it -> hash(it) | place))
                .sorted()
                .toArray();
    }

    /** The bits reserved for the name's index are zero. */
    private static long hash(String mark) {
        long hash = 0;
        for (int i = 0; i < mark.length(); i++) {
            hash = (hash + mark.charAt(i)) * 0x9E3779B97F4A7C15L;
        }
        return hash & ~PLACE;
    }

    /** The indexes of the names with this key, up to one more than are compared. */
    private List<Integer> places(String mark) {
        long hash = hash(mark);
        int found = Arrays.binarySearch(index, hash);
        return Arrays.stream(index, found < 0 ? -found - 1 : found, index.length)
                .takeWhile(it -> (it & ~PLACE) == hash)
                .limit(MOST_COMPARED + 1)
                .mapToObj(it -> (int) (it & PLACE))
                .toList();
    }

    /**
     * Returns the most similar name.
     *
     * @param least the minimum trigram similarity, from 0 to 1, as PostgreSQL measures it
     */
    Optional<String> mostSimilar(String name, double least) {
        long[] queryTrigrams = trigrams(name);
        double most = 0;
        String nearest = null;
        for (int place : candidates(name)) {
            if (parts[place] == null) {
                parts[place] = trigrams(names.get(place));
            }
            double near = similarity(queryTrigrams, parts[place]);
            if (near >= least && near > most) {
                most = near;
                nearest = names.get(place);
            }
        }
        return Optional.ofNullable(nearest);
    }

    private Set<Integer> candidates(String name) {
        List<List<Integer>> shared = lookupKeys(name).stream()
                .map(this::places)
                .filter(it -> !it.isEmpty() && it.size() <= MOST_COMPARED)
                .sorted((one, other) -> Integer.compare(one.size(), other.size()))
                .toList();
        Set<Integer> candidates = new LinkedHashSet<>();
        for (List<Integer> each : shared) {
            if (candidates.size() >= MOST_COMPARED) {
                break;
            }
            candidates.addAll(each);
        }
        return candidates;
    }

    /**
     * The keys that two spellings of a name share: the phonetic form of each word, of each pair of adjacent words and of the
     * whole name, and each word's prefix.
     */
    private static Set<String> lookupKeys(String name) {
        String[] words = name.split(" ");
        List<String> sounds = Arrays.stream(words).map(SimilarNameIndex::sound).toList();
        Set<String> marks = new LinkedHashSet<>(sounds);
        IntStream.range(1, words.length).forEach(i -> marks.add(sounds.get(i - 1) + " " + sounds.get(i)));
        marks.add(String.join("", sounds));
        Stream.of(words)
                .filter(it -> it.length() > 4 && Character.isLetter(it.charAt(0)))
                .forEach(it -> marks.add(it.substring(0, 4) + "*"));
        return marks;
    }

    /**
     * A phonetic form that ignores common misspellings: vowels after the first letter, doubled letters, h, and letters that
     * sound alike.
     */
    private static String sound(String word) {
        return word.replace('v', 'b')
                .replace('z', 's')
                .replace('y', 'i')
                .replaceAll("c(?=[ei])", "s")
                .replaceAll("(?<=.)[aeiouh]", "")
                .replaceAll("([a-z])\\1+", "$1");
    }

    /** The sorted, distinct trigrams. Each word is padded with two spaces before it and one after. */
    private static long[] trigrams(String name) {
        return Arrays.stream(name.split(" "))
                .map(it -> "  " + it + " ")
                .flatMapToLong(word -> IntStream.range(0, word.length() - 2)
                        .mapToLong(i ->
                                (long) word.charAt(i) << 32 | (long) word.charAt(i + 1) << 16 | word.charAt(i + 2)))
                .sorted()
                .distinct()
                .toArray();
    }

    private static double similarity(long[] one, long[] other) {
        int both = 0;
        for (int i = 0, j = 0; i < one.length && j < other.length; ) {
            int order = Long.compare(one[i], other[j]);
            both += order == 0 ? 1 : 0;
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return (double) both / (one.length + other.length - both);
    }
}
