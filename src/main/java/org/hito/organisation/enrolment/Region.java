package org.hito.organisation.enrolment;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.BadInput;
import org.hito.platform.EditDistance;
import org.hito.platform.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The municipalities in which a firm must be to take part. An empty region admits every municipality. */
public final class Region {

    private static final int MAX_MUNICIPALITIES = 3_000;
    private static final int MAX_NAME = 80;

    /** Also the number of letters for each one that may be mistyped. */
    private static final int SHORTEST_RESEMBLING = 5;

    /** The comma in "Bogotá, D.C." separates nothing. */
    private static final Pattern COMMA = Pattern.compile("(?i),(?!\\s*D\\.?\\s*C\\b)");

    private static final Pattern LIST_MARK = Pattern.compile("^([-*•·]|\\d+[.)]?\\s)\\s*");

    private static final Pattern QUALIFIER = Pattern.compile("\\s*([(,/]|\\s\\p{Pd}).*");

    private final Map<String, String> namesByKey;

    /** Most uses need only the text, so the names are looked up on demand. */
    private final SingletonSupplier<Set<String>> codes = SingletonSupplier.of(this::findCodes);

    private Region(Map<String, String> namesByKey) {
        this.namesByKey = namesByKey;
    }

    /** Reads names as people paste them: one on each line, from spreadsheet cells, or in a sentence with commas. */
    public static Region parse(String text) {
        Map<String, String> names = new LinkedHashMap<>();
        Stream.of(text.split("[\\r\\n\\t;]+"))
                .flatMap(Region::splitSentence)
                .map(it -> LIST_MARK
                        .matcher(it.replaceAll("[\\s\\u00a0\\p{Cntrl}]+", " ").strip())
                        .replaceFirst(""))
                .filter(it -> it.chars().anyMatch(Character::isLetter))
                .forEach(it -> names.putIfAbsent(key(it), it));
        return new Region(names);
    }

    /** Like {@link #parse}, and rejects text that cannot be a list of municipalities. */
    static Region validated(String text) {
        Region region = parse(text);
        if (region.namesByKey.size() > MAX_MUNICIPALITIES) {
            throw new BadInput("problem.region-too-large", MAX_MUNICIPALITIES);
        }
        if (region.isUnrestricted() && !text.isBlank()
                || region.namesByKey.values().stream().anyMatch(it -> it.length() > MAX_NAME)) {
            throw new BadInput("problem.region-names", MAX_NAME);
        }
        return region;
    }

    private static Stream<String> splitSentence(String line) {
        String[] parts = COMMA.split(line);
        return parts.length > 1 ? Stream.of(parts).flatMap(it -> Stream.of(it.split(" (y|e|and) "))) : Stream.of(line);
    }

    private static String key(String municipality) {
        return NameNormaliser.of(municipality).replaceFirst(" d ?c$", "");
    }

    public boolean isUnrestricted() {
        return namesByKey.isEmpty();
    }

    /** Recognises other spellings of a name, its code, and a name that is followed by its department. */
    public boolean contains(@Nullable String municipality) {
        if (isUnrestricted() || municipality == null) {
            return isUnrestricted();
        }
        if (namesByKey.containsKey(key(municipality))) {
            return true;
        }
        Set<String> meant = Municipalities.codes(municipality);
        return meant.isEmpty() ? containsUnofficial(municipality) : !Collections.disjoint(meant, codes.obtain());
    }

    /** Whether a name outside the region is so like one in it, such as "Santa Rosa" or "Perira", that somebody must say which is meant. */
    boolean resembles(String municipality) {
        String typed = Municipalities.key(municipality);
        boolean unknown = Municipalities.codes(municipality).isEmpty();
        return typed.length() >= SHORTEST_RESEMBLING
                && !contains(municipality)
                && namesByKey.values().stream()
                        .anyMatch(it -> Municipalities.startsWithWords(it, municipality)
                                || unknown
                                        && EditDistance.of(Municipalities.key(it), typed)
                                                <= typed.length() / SHORTEST_RESEMBLING);
    }

    /** A village, or a place in another country. A listed Colombian name in another department is not one. */
    private boolean containsUnofficial(String place) {
        String name = QUALIFIER.matcher(place).replaceFirst("");
        return Municipalities.codes(name).isEmpty()
                && namesByKey.values().stream().map(Municipalities::key).anyMatch(Municipalities.key(name)::equals);
    }

    /** Of namesakes, the region has those in the departments of its other municipalities. */
    private Set<String> findCodes() {
        List<Set<String>> listed =
                namesByKey.values().stream().map(Municipalities::codes).toList();
        Set<String> departments = listed.stream()
                .filter(it -> it.size() == 1)
                .flatMap(Set::stream)
                .map(Municipalities::department)
                .collect(Collectors.toSet());
        Set<String> all = new HashSet<>();
        for (Set<String> namesakes : listed) {
            List<String> near = namesakes.stream()
                    .filter(it -> departments.contains(Municipalities.department(it)))
                    .toList();
            all.addAll(near.isEmpty() ? namesakes : near);
        }
        return all;
    }

    /** The stored form: one name on each line, spelled as it was typed. */
    String text() {
        return String.join("\n", namesByKey.values());
    }
}
