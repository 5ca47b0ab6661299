package org.hito.organisation.enrolment;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.colombia.Municipalities;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The municipalities in which a firm must be to take part. An empty region admits every municipality. */
public final class Region {

    private static final int MAX_MUNICIPALITIES = 3_000;
    private static final int MAX_NAME = 80;

    private static final int SHORTEST_RESEMBLING = 5;

    /** The comma in "Bogotá, D.C." separates nothing. */
    private static final Pattern COMMA = Pattern.compile("(?i),(?!\\s*D\\.?\\s*C\\b)");

    private static final Pattern LIST_MARK = Pattern.compile("^([-*•·]|\\d{1,3}[.)]?\\s)\\s*");

    private static final Pattern CELL = Pattern.compile("[\\s\\u00a0]*[\\t;][\\s\\u00a0]*");

    private static final Pattern SHORT_NUMBER = Pattern.compile("\\d{1,2}");

    /** A department must be called one, because Caldas, Bolívar and Sucre are towns too. */
    private static final Pattern DEPARTMENT = Pattern.compile("(?i)(departamento|depto|dpto)\\b");

    private static final Pattern QUALIFIER = Pattern.compile("\\s*([(,/]|\\s\\p{Pd}).*");

    private final Map<String, String> namesByKey;

    /** Most uses need only the text, so the names are looked up on demand. */
    private final SingletonSupplier<Set<String>> codes = SingletonSupplier.of(this::findCodes);

    private Region(Map<String, String> namesByKey) {
        this.namesByKey = namesByKey;
    }

    /** Reads names and codes as people paste them: one on each line, from spreadsheet cells, or in a sentence with commas. */
    public static Region parse(String text) {
        Map<String, String> names = new LinkedHashMap<>();
        boolean numbered = text.lines().anyMatch(Region::hasRowNumberOrCount);
        text.lines()
                .flatMap(line -> places(line, numbered))
                .map(it -> LIST_MARK
                        .matcher(it.replaceAll("[\\s\\u00a0\\p{Cntrl}]+", " ").strip())
                        .replaceFirst(""))
                .filter(it -> it.chars().anyMatch(Character::isLetterOrDigit))
                .map(Municipalities::name)
                .forEach(it -> names.putIfAbsent(key(it), it));
        return new Region(names);
    }

    /**
     * Like {@link #parse}, and rejects the lines that it does not know.
     *
     * @param stored its lines are accepted, because the settings form sends them again with every other setting
     */
    static Region validated(String text, Region stored) {
        Region region = parse(text);
        if (region.namesByKey.size() > MAX_MUNICIPALITIES) {
            throw new BadInput("problem.region-too-large", MAX_MUNICIPALITIES);
        }
        if (region.isUnrestricted() && !text.isBlank()
                || region.namesByKey.values().stream().anyMatch(it -> it.length() > MAX_NAME)) {
            throw new BadInput("problem.region-names", MAX_NAME);
        }
        List<String> unknown = region.unknownLines().stream()
                .filter(it -> !stored.namesByKey.containsKey(key(it)))
                .toList();
        if (!unknown.isEmpty()) {
            throw new BadInput("problem.region-unknown", String.join("; ", unknown));
        }
        return region;
    }

    private static List<String> cells(String line) {
        return CELL.splitAsStream(line.strip()).filter(it -> !it.isEmpty()).toList();
    }

    /** Whether the line has towns and short numbers, and none of these is the code of a town's department. */
    private static boolean hasRowNumberOrCount(String line) {
        List<Integer> numbers = cells(line).stream()
                .filter(SHORT_NUMBER.asMatchPredicate())
                .map(Integer::valueOf)
                .toList();
        if (numbers.isEmpty()) {
            return false;
        }
        List<Integer> departments = cells(line).stream()
                .flatMap(it -> Municipalities.codes(it).stream())
                .map(it -> Integer.valueOf(Municipalities.department(it)))
                .toList();
        return !departments.isEmpty() && Collections.disjoint(numbers, departments);
    }

    /**
     * A department's code means the whole department only alone on its line. Beside a town, it tells namesakes apart.
     *
     * @param numbered whether the list has row numbers or counts, which may equal a department's code by chance
     */
    private static Stream<String> places(String line, boolean numbered) {
        if (SHORT_NUMBER.matcher(String.join(";", cells(line))).matches()) {
            return Stream.of(withCode(cells(line).getFirst()));
        }
        List<String> cells = cells(line).stream()
                .filter(it -> !numbered || !SHORT_NUMBER.matcher(it).matches())
                .toList();
        List<String> names = cells.stream()
                .filter(it -> it.chars().anyMatch(Character::isLetter))
                .toList();
        String together = String.join(", ", names);
        if (isTownWithDepartment(together)) {
            return Stream.of(together);
        }
        List<String> coded = names.size() == 1 ? codesAmong(cells, together) : List.of();
        if (coded.size() == 1) {
            return coded.stream();
        }
        boolean namedRow = line.contains("\t") && !names.isEmpty();
        int codeOffset = names.isEmpty() || names.contains(cells.getFirst()) ? 1 : -1;
        return IntStream.range(0, cells.size())
                .filter(it -> names.contains(cells.get(it))
                        || (!namedRow && cells.get(it).length() > 3))
                .boxed()
                .flatMap(it -> withCodeBeside(cells, it, it + codeOffset));
    }

    /** In a row of several towns, the codes stand either all before their names or all after them. */
    private static Stream<String> withCodeBeside(List<String> cells, int name, int code) {
        boolean hasCode = code >= 0 && code < cells.size() && cells.get(code).matches("[\\d.]+");
        List<String> coded = hasCode ? codesAmong(List.of(cells.get(code)), cells.get(name)) : List.of();
        return coded.size() == 1 ? coded.stream() : splitSentence(cells.get(name));
    }

    /** The towns of this name whose code, or whose department's code, is in one of the cells. */
    private static List<String> codesAmong(List<String> cells, String name) {
        return Municipalities.codes(name).stream()
                .filter(code -> cells.contains(Municipalities.department(code))
                        || cells.stream()
                                .anyMatch(it -> !it.equals(name)
                                        && Municipalities.codes(it).contains(code)))
                .toList();
    }

    private static boolean isTownWithDepartment(String text) {
        return !Municipalities.codes(text).isEmpty()
                && COMMA.splitAsStream(text)
                        .anyMatch(it -> Municipalities.departmentNamed(it).isPresent());
    }

    private static String withCode(String department) {
        String name = Municipalities.official("%02d".formatted(Integer.parseInt(department)));
        if (name.isEmpty()) {
            return department;
        }
        return Municipalities.departmentNamed(name).isPresent() ? "Departamento de " + name : name;
    }

    private static Stream<String> splitSentence(String cell) {
        String[] parts = COMMA.split(cell);
        return parts.length > 1 && !isTownWithDepartment(cell)
                ? Stream.of(parts).flatMap(it -> Stream.of(it.split(" (y|e|and) ")))
                : Stream.of(cell);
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

    /** Whether the text is no known municipality, or may also be short for a place here, as "Santa Rosa" and "Caldas" may. */
    boolean isUnclear(String place) {
        if (Municipalities.codes(place).isEmpty()) {
            return true;
        }
        Stream<String> longer = Municipalities.key(place).length() < SHORTEST_RESEMBLING
                ? Stream.empty()
                : Municipalities.startingWith(place);
        return !contains(place)
                && Stream.concat(longer, department(place).stream()).anyMatch(codes.obtain()::contains);
    }

    /** The lines that name no place, or a town far from the others that has the name of a department. */
    List<String> unknownLines() {
        Set<String> departments = departments();
        return namesByKey.values().stream()
                .filter(line -> codesOf(line).stream()
                        .noneMatch(it -> !isAmbiguous(line) || departments.contains(Municipalities.department(it))))
                .toList();
    }

    /** An unknown line that an earlier release stored, such as a village, admits the firms that give that name. */
    private boolean containsUnofficial(String place) {
        String name = QUALIFIER.matcher(place).replaceFirst("");
        return Municipalities.codes(name).isEmpty()
                && namesByKey.values().stream().map(Municipalities::key).anyMatch(Municipalities.key(name)::equals);
    }

    /** Of namesakes, the region has those in the departments of its other municipalities. */
    private Set<String> findCodes() {
        Set<String> departments = departments();
        Set<String> all = new HashSet<>();
        for (String line : namesByKey.values()) {
            Set<String> namesakes = codesOf(line);
            List<String> near = namesakes.stream()
                    .filter(it -> departments.contains(Municipalities.department(it)))
                    .toList();
            all.addAll(near.isEmpty() ? namesakes : near);
        }
        return all;
    }

    /** The departments of the lines that leave no doubt about theirs. */
    private Set<String> departments() {
        return namesByKey.values().stream()
                .filter(it -> !isAmbiguous(it))
                .map(it -> codesOf(it).stream().map(Municipalities::department).collect(Collectors.toSet()))
                .filter(it -> it.size() == 1)
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    private static Set<String> codesOf(String line) {
        return DEPARTMENT.matcher(line).lookingAt() && !department(line).isEmpty()
                ? department(line)
                : Municipalities.codes(line);
    }

    private static boolean isAmbiguous(String line) {
        return !DEPARTMENT.matcher(line).lookingAt() && !department(line).isEmpty();
    }

    /** The municipalities of the department with this name, if there is one. */
    private static Set<String> department(String name) {
        return Municipalities.departmentNamed(name)
                .map(Municipalities::inDepartment)
                .orElse(Set.of());
    }

    /** The stored form: one name on each line, spelled as it was typed. */
    String text() {
        return String.join("\n", namesByKey.values());
    }
}
