package org.hito.audit;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names and other terms that identify a person, and the marker that replaces them in an erasure. */
public final class ErasureTerms {

    /** The start of every erasure marker. */
    public static final String MARK = "[borrado · erased ";

    /** A percent sign in a URL, also in a URL nested within another. */
    private static final String PERCENT = "%(?:25){0,3}";

    /** Encoded separators that end in a letter or digit: punctuation as URLs and JSON escape it. */
    private static final String SIGN = PERCENT
            + "(?:[0-2][0-9A-F]|3[A-F]|40|5[B-F]|60|7[B-F]|C2%[0-9A-F]{2}|E2%[0-9A-F]{2}%[0-9A-F]{2})|\\\\[nrtbf]"
            + "|\\\\u(?:00(?:[0-2][0-9A-F]|3[A-F]|40|5[B-F]|60|7[B-F]|[89AB][0-9A-F])|20[0-6][0-9A-F]|300[0-3])";

    /** Non-ASCII letters as URLs and JSON escape them. A word that continues with one is a different word. */
    private static final String LETTER = PERCENT + "(?:C[3-9A-F]|D[0-9A-F])|\\\\+u0(?:0[C-F]|[1-9A-F][0-9A-F])[0-9A-F]";

    /** The separators within a name: any kind of space, hyphens, full stops and underscores. */
    private static final String PARTING =
            "\\s\u00a0\u00ad\u2000-\u200d\u2010-\u2015\u2028\u2029\u202f\u2060\u3000\ufeff._-";

    private static final Pattern GAP = Pattern.compile("[" + PARTING + "]+");

    /** One or more separators, either as typed or as URLs and JSON escape them. */
    private static final String PARTED = "(?:[+" + PARTING + "]|" + PERCENT + "(?:0[9AD]|2[0BDE]|5F|C2" + PERCENT
            + "A[0D]|E2" + PERCENT + "80" + PERCENT + "[89A][0-9A-F])|\\\\+[nrt]"
            + "|\\\\+u(?:00(?:0[9AD]|2[0DE]|5F|A[0D])|20[0-2][0-9A-F]))+";

    private final List<String> terms;
    private final String mark;
    private final Pattern pattern;
    private final Set<String> usernames;
    private final Set<String> own;

    /**
     * @param terms matched longest first, and never as part of a longer word
     * @param mark says when and why they were erased; plain characters only, because it must also be valid inside JSON
     */
    public ErasureTerms(Collection<String> terms, String mark) {
        this(terms, mark, Set.of(), Set.of());
    }

    private ErasureTerms(Collection<String> terms, String mark, Set<String> usernames, Set<String> own) {
        this.terms = terms.stream()
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .distinct()
                .sorted((one, other) -> other.length() - one.length())
                .toList();
        this.mark = mark;
        this.usernames = usernames;
        this.own = own;
        this.pattern =
                Pattern.compile(inAnySpelling("[\\p{L}\\p{N}]"), Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /**
     * Returns a copy that also erases usernames, but only as whole values in entries about the account itself. Elsewhere a
     * username may be an ordinary word.
     *
     * @param own the person's ids
     */
    public ErasureTerms andAccount(Collection<String> usernames, Collection<UUID> own) {
        return new ErasureTerms(
                terms,
                mark,
                Set.copyOf(usernames),
                own.stream().map(UUID::toString).collect(Collectors.toSet()));
    }

    /** Whether the value contains an erasure marker. */
    public static boolean areMarkedIn(@Nullable Object value) {
        return value instanceof String text && text.contains(MARK);
    }

    public boolean none() {
        return terms.isEmpty();
    }

    public String mark() {
        return mark;
    }

    public String without(String text) {
        return none() ? text : pattern.matcher(text).replaceAll(Matcher.quoteReplacement(mark));
    }

    /** Erases the terms from all strings of a JSON value. */
    @Nullable
    Object without(@Nullable Object value) {
        if (value instanceof String text) {
            return without(text);
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> rest = new LinkedHashMap<>();
            map.forEach((name, inner) -> rest.put(without(String.valueOf(name)), without(inner)));
            return rest;
        }
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(it -> without((Object) it))
                    .collect(Collectors.toCollection(java.util.ArrayList::new));
        }
        return value;
    }

    boolean isOwn(@Nullable Object person) {
        return person instanceof String id && own.contains(id);
    }

    /** Erases the username from a value in an entry about the person's account. */
    @Nullable
    Object withoutUsername(@Nullable Object value) {
        if (value instanceof Map<?, ?> change) {
            Map<String, @Nullable Object> rest = new LinkedHashMap<>();
            change.forEach((side, inner) -> rest.put(String.valueOf(side), withoutUsername(inner)));
            return rest;
        }
        return value instanceof String text && usernames.contains(text) ? mark : value;
    }

    /**
     * {@code LIKE} patterns for a rough first search in lower-case JSON, which may match too much. A pattern that another
     * one already covers is omitted.
     */
    String[] likePatterns() {
        List<String> all = Stream.concat(
                        terms.stream().map(ErasureTerms::likePatterns),
                        usernames.stream().map(it -> "%\"" + likePatterns(it).replaceAll("^%|%$", "") + "\"%"))
                .distinct()
                .toList();
        return all.stream()
                .filter(it ->
                        all.stream().noneMatch(other -> !other.equals(it) && it.matches(other.replace("%", ".*"))))
                .toArray(String[]::new);
    }

    private static String likePatterns(String word) {
        return "%" + word.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "%") + "%";
    }

    /** The same regular expression in PostgreSQL's syntax. */
    public String postgresRegex() {
        return inAnySpelling("[[:alnum:]]");
    }

    /** A regular expression that also matches within longer words, and is much quicker. */
    public String roughRegex() {
        return terms.stream().map(ErasureTerms::spelled).collect(Collectors.joining("|"));
    }

    /** The terms may also occur in requested URLs, and in JSON that is stored as text. */
    private String inAnySpelling(String letter) {
        return "(?:(?<!" + letter + ")|(?<=" + SIGN + "))(?:" + roughRegex() + ")(?!" + letter + "|" + LETTER + ")";
    }

    private static String spelled(String word) {
        return Arrays.stream(GAP.split(word))
                .map(it -> it.codePoints().mapToObj(ErasureTerms::spelled).collect(Collectors.joining()))
                .collect(Collectors.joining(PARTED));
    }

    /** Also matches the character without its accent, which people often omit. */
    private static String spelled(int sign) {
        String plain = Character.toString(sign);
        if (plain.matches("[A-Za-z0-9]")) {
            return plain;
        }
        Set<String> ways = new LinkedHashSet<>();
        ways.add(Character.isLetterOrDigit(sign) ? plain : "\\" + plain);
        String parted = Normalizer.normalize(plain, Normalizer.Form.NFD);
        if (Character.isLetter(sign) && parted.matches("[A-Za-z]\\p{M}+")) {
            ways.add(parted.charAt(0) + "(?:" + parted.substring(1) + ")?");
        }
        if (sign == '"' || sign == '\\') {
            ways.add("\\\\+\\" + plain);
        }
        for (String either : List.of(plain.toLowerCase(Locale.ROOT), plain.toUpperCase(Locale.ROOT))) {
            ways.add(inAddress(either));
            ways.add(either.chars().mapToObj("\\\\+u%04x"::formatted).collect(Collectors.joining()));
        }
        return "(?:" + String.join("|", ways) + ")";
    }

    private static String inAddress(String text) {
        StringBuilder bytes = new StringBuilder();
        for (byte one : text.getBytes(StandardCharsets.UTF_8)) {
            bytes.append(PERCENT).append("%02X".formatted(one));
        }
        return bytes.toString();
    }
}
