package org.hito.platform.colombia;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;

/** Searches CIIU, Colombia's standard classification of economic activities, by name, so that users need not know the codes. */
public final class ActivityClasses {

    private static final int CODE = 4;
    private static final int GROUP = 3;
    private static final Set<String> SMALL =
            Set.of("de", "del", "la", "las", "el", "los", "y", "e", "o", "en", "para", "con", "por", "a");

    /** @param everyday colloquial search terms that are not in its name */
    private record Entry(ActivityClass activity, String name, List<String> words, List<String> everyday) {

        /** Returns the distance from the typed text, zero being the best match; empty if a word is missing. */
        Optional<Integer> distance(String typed, List<String> search) {
            if (name.equals(typed)) {
                return Optional.of(0);
            }
            if (activity.code().startsWith(typed) || search.stream().allMatch(it -> begins(words, it))) {
                return Optional.of(name.startsWith(typed) ? 1 : 2);
            }
            return search.stream().allMatch(it -> begins(words, it) || begins(everyday, it))
                    ? Optional.of(3)
                    : Optional.empty();
        }

        private static boolean begins(List<String> words, String search) {
            return words.stream().anyMatch(it -> it.startsWith(search));
        }
    }

    private static final List<Entry> ALL = read();

    /** Classes of the first edition that registers still use. They are accepted, but not suggested. */
    private static final List<ActivityClass> DIVIDED =
            lines("divided-classes.txt").toList();

    private ActivityClasses() {}

    /**
     * Finds the classes that contain every word, in singular or plural, or whose code starts with the text. The best and
     * shortest matches come first.
     */
    public static List<ActivityClass> search(String typed, int most) {
        String plain = NameNormaliser.of(typed);
        List<String> search = words(plain).map(ActivityClasses::singular).toList();
        if (search.isEmpty()) {
            return List.of();
        }
        record Found(int distance, int words, ActivityClass activity) {}
        return ALL.stream()
                .flatMap(it ->
                        it
                                .distance(plain, search)
                                .map(at -> new Found(at, it.words().size(), it.activity()))
                                .stream())
                .sorted(Comparator.comparingInt(Found::distance).thenComparingInt(Found::words))
                .limit(most)
                .map(Found::activity)
                .toList();
    }

    /** The classes of a division or a group, or the one class with this code. */
    public static List<ActivityClass> below(String prefix) {
        return Stream.concat(
                        ALL.stream().map(Entry::activity).filter(it -> it.code().startsWith(prefix)),
                        DIVIDED.stream().filter(it -> it.code().equals(prefix)))
                .toList();
    }

    /** The prefixes of the codes that a code selects. A divided class, such as 7110, and its parts select each other. */
    public static Stream<String> selectedBy(String code) {
        return Stream.concat(
                Stream.of(code),
                DIVIDED.stream()
                        .map(ActivityClass::code)
                        .filter(it -> code.startsWith(it.substring(0, GROUP)))
                        .map(it -> it.equals(code) ? it.substring(0, GROUP) : it));
    }

    private static Stream<ActivityClass> accepted() {
        return Stream.concat(ALL.stream().map(Entry::activity), DIVIDED.stream());
    }

    public static Optional<ActivityClass> of(String code) {
        return accepted().filter(it -> it.code().equals(code)).findFirst();
    }

    /** Resolves input to one class: by its name, by its code and name, or by words that match no other class. */
    public static Optional<ActivityClass> resolve(String typed) {
        List<ActivityClass> found = search(typed, 2);
        boolean one = found.size() == 1
                || !found.isEmpty() && NameNormaliser.of(found.get(0).name()).equals(NameNormaliser.of(typed));
        return one
                ? Optional.of(found.get(0))
                : accepted()
                        .filter(it -> NameNormaliser.of(it.toString()).equals(NameNormaliser.of(typed)))
                        .findFirst();
    }

    private static String singular(String word) {
        return word.length() > CODE ? word.replaceFirst("s$", "") : word;
    }

    private static Stream<String> words(String plain) {
        return Arrays.stream(plain.split(" ")).filter(it -> !it.isEmpty() && !SMALL.contains(it));
    }

    private static List<Entry> read() {
        Map<String, String> everyday =
                lines("everyday-words.txt").collect(Collectors.toMap(ActivityClass::code, ActivityClass::name));
        return lines("ciiu-rev4-ac.txt")
                .map(it -> new Entry(
                        it,
                        NameNormaliser.of(it.name()),
                        words(NameNormaliser.of(it.name())).toList(),
                        words(NameNormaliser.of(everyday.getOrDefault(it.code(), "")))
                                .toList()))
                .toList();
    }

    private static Stream<ActivityClass> lines(String file) {
        try (InputStream text =
                Objects.requireNonNull(ActivityClasses.class.getResourceAsStream("/activity/" + file), file)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(it -> !it.startsWith("#") && !it.isBlank())
                    .map(it -> new ActivityClass(it.substring(0, CODE), it.substring(CODE + 1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
