package org.hito.organisation.enrolment;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.platform.BadInput;
import org.hito.platform.NameNormaliser;
import org.jspecify.annotations.Nullable;

/** The municipalities in which a firm must be to take part. An empty region admits every municipality. */
public final class Region {

    private static final int MAX_MUNICIPALITIES = 3_000;
    private static final int MAX_NAME = 80;

    /** The comma in "Bogotá, D.C." separates nothing. */
    private static final Pattern COMMA = Pattern.compile("(?i),(?!\\s*D\\.?\\s*C\\b)");

    private static final Pattern LIST_MARK = Pattern.compile("^([-*•·]|\\d+[.)]?\\s)\\s*");

    private final Map<String, String> namesByKey;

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

    /** Case, accents and punctuation do not matter. */
    public boolean contains(@Nullable String municipality) {
        return isUnrestricted() || municipality != null && namesByKey.containsKey(key(municipality));
    }

    /** The stored form: one name on each line, spelled as it was typed. */
    String text() {
        return String.join("\n", namesByKey.values());
    }
}
