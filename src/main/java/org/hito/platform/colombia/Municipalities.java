package org.hito.platform.colombia;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.springframework.core.io.ClassPathResource;

/** Recognises Colombia's municipalities by their official code, or by their name as people write it. */
public final class Municipalities {

    private static final int DEPARTMENT_DIGITS = 2;

    /** A spreadsheet drops the leading zero of 05001, and may group the digits. */
    private static final Pattern CODE = Pattern.compile("(?<!\\d)(\\d{1,2})[.,]?(\\d{3})(?:000)?(?!\\d)");

    private static final Pattern LEADING_CODE = Pattern.compile("^\\d[\\d.,\\s\\p{Pd}]*");

    /** Many villages and quarters have the name of a municipality elsewhere. */
    private static final Pattern PART_OF_TOWN = Pattern.compile(
            "(?iu)\\b(vereda|vda|corregimiento|cgto|barrio|sector|finca|km|centro poblado)\\b[^,;(/\\p{Pd}]*");

    /** Bogotá has a department's code, but is a district. */
    private static final String CAPITAL = "11";

    private static final Pattern DEPARTMENT_FIRST = Pattern.compile("^([^,/\\p{Pd}]++)[,/\\p{Pd}](.+)");

    private static final Set<String> FILLERS = Set.of(
            "de", "del", "el", "la", "los", "las", "y", "municipio", "mpio", "ciudad", "departamento", "depto", "dpto");

    private static final Map<String, String> ABBREVIATIONS = Map.of(
            "sta",
            "santa",
            "sto",
            "santo",
            "sn",
            "san",
            "pto",
            "puerto",
            "bga",
            "bucaramanga",
            "bmanga",
            "bucaramanga",
            "bquilla",
            "barranquilla",
            "vcencio",
            "villavicencio",
            "bta",
            "bogota",
            "dbradas",
            "dosquebradas");

    private static final Map<String, List<String>> NAMES_BY_CODE = read();
    private static final NavigableMap<String, Set<String>> CODES_BY_KEY = index(it -> it.length() > DEPARTMENT_DIGITS);
    private static final Map<String, Set<String>> DEPARTMENTS_BY_KEY =
            index(it -> it.length() == DEPARTMENT_DIGITS && !it.equals(CAPITAL));

    private Municipalities() {}

    /**
     * The codes of the municipalities that a text may mean: several for a name that departments share, and none for an unknown
     * one. The text may add a village, or the department, as in "Pereira (Rda.)". A code beside another town's name means neither.
     */
    public static Set<String> codes(String text) {
        String town = PART_OF_TOWN.matcher(text).replaceAll("").strip();
        String code = code(town).orElse(null);
        if (code != null) {
            Set<String> named = codes(CODE.matcher(town).replaceAll(""));
            boolean agrees = named.isEmpty() ? LEADING_CODE.matcher(town).find() : named.contains(code);
            return agrees ? Set.of(code) : Set.of();
        }
        Set<String> found = byName(town);
        return found.isEmpty() ? byName(DEPARTMENT_FIRST.matcher(town).replaceFirst("$2 $1")) : found;
    }

    /** The codes of the municipalities whose name begins with the text. */
    public static Stream<String> startingWith(String text) {
        String start = key(text);
        return CODES_BY_KEY.subMap(start, start + Character.MAX_VALUE).values().stream()
                .flatMap(Set::stream);
    }

    private static Set<String> byName(String text) {
        List<String> words = words(text);
        for (int length = words.size(); length > 0; length--) {
            String rest = String.join("", words.subList(length, words.size()));
            Set<String> found = CODES_BY_KEY.getOrDefault(String.join("", words.subList(0, length)), Set.of()).stream()
                    .filter(it -> rest.isEmpty() || isDepartment(rest, it))
                    .collect(Collectors.toSet());
            if (!found.isEmpty()) {
                return found;
            }
        }
        return Set.of();
    }

    /** Replaces a leading code by the name, with the department if there are namesakes. Any other text stays as it is. */
    public static String name(String text) {
        if (!LEADING_CODE.matcher(text).find()) {
            return text;
        }
        return codes(text).stream()
                .flatMap(code -> Stream.of(
                                LEADING_CODE.matcher(text).replaceFirst(""),
                                official(code),
                                official(code) + " (" + official(department(code)) + ")")
                        .filter(it -> codes(it).equals(Set.of(code))
                                && departmentNamed(it).isEmpty()))
                .findFirst()
                .orElse(text);
    }

    /** The name of a municipality or department; empty for an unknown code. */
    public static String official(String code) {
        return NAMES_BY_CODE.getOrDefault(code, List.of("")).getFirst();
    }

    public static String department(String code) {
        return code.substring(0, DEPARTMENT_DIGITS);
    }

    /** The code of the department with this name, which a municipality may have too. */
    public static Optional<String> departmentNamed(String name) {
        return DEPARTMENTS_BY_KEY.getOrDefault(key(name), Set.of()).stream().findFirst();
    }

    public static Set<String> inDepartment(String department) {
        return NAMES_BY_CODE.keySet().stream()
                .filter(it -> it.length() > DEPARTMENT_DIGITS && it.startsWith(department))
                .collect(Collectors.toSet());
    }

    /** Equal for spellings that differ in case, accents, spaces, articles and common abbreviations. */
    public static String key(String text) {
        return String.join("", words(text));
    }

    private static Optional<String> code(String text) {
        return CODE.matcher(text)
                .results()
                .map(it -> "%02d%s".formatted(Integer.parseInt(it.group(1)), it.group(2)))
                .filter(NAMES_BY_CODE::containsKey)
                .findFirst();
    }

    /** An abbreviation starts like the name, and keeps the order of its letters. */
    private static boolean isDepartment(String written, String municipality) {
        String letters = written.chars()
                .mapToObj(it -> Pattern.quote(Character.toString(it)))
                .collect(Collectors.joining(".*", "", ".*"));
        return NAMES_BY_CODE.getOrDefault(department(municipality), List.of()).stream()
                .map(Municipalities::key)
                .anyMatch(it -> written.length() <= it.length() && it.matches(letters));
    }

    private static List<String> words(String text) {
        return Stream.of(NameNormaliser.of(text.replaceAll("(?<=\\b\\p{L})/", ""))
                        .replaceAll(" d ?c\\b|\\bcolombia\\b(?! huila)", "")
                        .split(" "))
                .filter(it -> !it.isEmpty() && !FILLERS.contains(it))
                .map(it -> ABBREVIATIONS.getOrDefault(it, it))
                .toList();
    }

    private static Map<String, List<String>> read() {
        try {
            return new ClassPathResource("places/divipola.txt")
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(it -> !it.startsWith("#"))
                    .map(it -> it.split(" ", 2))
                    .collect(Collectors.toMap(it -> it[0], it -> List.of(it[1].split("\\|"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static NavigableMap<String, Set<String>> index(Predicate<String> wanted) {
        NavigableMap<String, Set<String>> index = new TreeMap<>();
        NAMES_BY_CODE.forEach((code, names) -> {
            if (wanted.test(code)) {
                names.forEach(it ->
                        index.computeIfAbsent(key(it), key -> new HashSet<>()).add(code));
            }
        });
        return index;
    }
}
