package org.hito.organisation.enrolment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.NameNormaliser;
import org.springframework.core.io.ClassPathResource;

/** Recognises Colombia's municipalities by their official code, or by their name as people write it. */
final class Municipalities {

    private static final int DEPARTMENT_DIGITS = 2;

    /** A spreadsheet drops the leading zero of 05001, and may group the digits. */
    private static final Pattern CODE = Pattern.compile("(?<!\\d)(\\d{1,2})[.,]?(\\d{3})(?:000)?(?!\\d)");

    private static final Pattern DEPARTMENT_FIRST = Pattern.compile("^([^,/\\p{Pd}]++)[,/\\p{Pd}](.+)");

    private static final Set<String> FILLERS = Set.of(
            "de",
            "del",
            "el",
            "la",
            "los",
            "las",
            "y",
            "municipio",
            "mpio",
            "ciudad",
            "departamento",
            "depto",
            "dpto",
            "colombia");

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
    private static final Map<String, Set<String>> CODES_BY_KEY = index();

    private Municipalities() {}

    /**
     * The codes of the municipalities that a text may mean: several for a name that departments share, and none for an unknown
     * one. The text may add the department, also abbreviated, as in "Pereira (Rda.)" or "Bello - Ant.".
     */
    static Set<String> codes(String text) {
        Optional<String> code = code(text);
        if (code.isPresent()) {
            return Set.of(code.get());
        }
        Set<String> found = byName(text);
        return found.isEmpty() ? byName(DEPARTMENT_FIRST.matcher(text).replaceFirst("$2 $1")) : found;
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

    /** The name for a text that is only a code, an empty text for an unknown code, and otherwise the text itself. */
    static String name(String text) {
        return text.chars().anyMatch(Character::isLetter)
                ? text
                : code(text)
                        .flatMap(it -> NAMES_BY_CODE.getOrDefault(it, List.of()).stream()
                                .findFirst())
                        .orElse("");
    }

    static String department(String code) {
        return code.substring(0, DEPARTMENT_DIGITS);
    }

    /** Equal for spellings that differ in case, accents, spaces, articles and common abbreviations. */
    static String key(String text) {
        return String.join("", words(text));
    }

    static boolean startsWithWords(String name, String start) {
        return Collections.indexOfSubList(words(name), words(start)) == 0;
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
                        .replaceFirst(" d ?c\\b", "")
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

    private static Map<String, Set<String>> index() {
        Map<String, Set<String>> index = new HashMap<>();
        NAMES_BY_CODE.forEach((code, names) -> {
            if (code.length() > DEPARTMENT_DIGITS) {
                names.forEach(it ->
                        index.computeIfAbsent(key(it), key -> new HashSet<>()).add(code));
            }
        });
        return index;
    }
}
