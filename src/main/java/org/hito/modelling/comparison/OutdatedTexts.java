package org.hito.modelling.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.modelling.comparison.FileChanges.Status;
import org.hito.modelling.comparison.ProcessOutline.Link;
import org.jspecify.annotations.Nullable;

/**
 * Finds texts that were not updated after an edit to a model: English translations whose Spanish original has changed, and
 * texts that still mention an old number.
 *
 * @param oldEnglish the English text for a key before the change, or null
 */
record OutdatedTexts(
        ReleaseFileSet before,
        ReleaseFileSet after,
        Function<String, @Nullable String> oldEnglish,
        Function<String, @Nullable String> newEnglish) {

    List<ReleaseWarning> warnings(List<FileChanges> differences) {
        return differences.stream()
                .filter(it -> it.status() == Status.CHANGED)
                .flatMap(it -> Stream.concat(
                        translations(it),
                        ReleaseFileSet.ifReadable(() -> numbers(it.file()).toList()).orElse(List.of()).stream()))
                .distinct()
                .toList();
    }

    private Stream<ReleaseWarning> translations(FileChanges file) {
        Map<String, String> original = before.spanish(file.file());
        List<ReleaseWarning> warnings = new ArrayList<>();
        new TreeMap<>(after.spanish(file.file())).forEach((key, spanish) -> {
            String was = Objects.toString(oldEnglish.apply(key), "");
            String is = Objects.toString(newEnglish.apply(key), "");
            if (!spanish.equals(original.getOrDefault(key, spanish))
                    && !was.isEmpty()
                    && (is.isEmpty() || is.equals(was))) {
                String element =
                        key.substring(Math.min(key.length(), file.textPrefix().length() + 1));
                warnings.add(warning(file.file(), element, is.isEmpty() ? "english-missing" : "english", spanish, was));
            }
        });
        return warnings.stream();
    }

    private Stream<ReleaseWarning> numbers(String file) {
        if (file.endsWith(".dmn")) {
            Map<String, OutlineElement> original = before.outline(file).byId();
            return after.outline(file).sequence().stream()
                    .flatMap(rule -> Stream.ofNullable(original.get(rule.id())).flatMap(it -> rule(file, it, rule)));
        }
        if (!file.endsWith(".bpmn")) {
            return Stream.empty();
        }
        List<Link> original = before.process(file).links();
        return after.process(file).links().stream()
                .flatMap(link -> original.stream()
                        .filter(it ->
                                it.source().equals(link.source()) && it.target().equals(link.target()))
                        .flatMap(it -> gone(it.condition(), link.condition()))
                        .filter(number -> mentions(link.label(), number))
                        .map(number -> warning(file, link.source(), "number", link.label(), number)));
    }

    /** Checks the rule's description, and the sentence with which Hito explains its result. */
    private Stream<ReleaseWarning> rule(String file, OutlineElement old, OutlineElement rule) {
        List<ReleaseWarning> warnings = new ArrayList<>();
        for (String number : gone(cells(old), cells(rule)).toList()) {
            rule.properties().forEach((key, it) -> {
                boolean explanation = key.startsWith("cell.") && it.value().matches("\"[A-Z_]+\"");
                if ((explanation || key.equals("description")) && mentions(it.text(), number)) {
                    warnings.add(warning(file, rule.id(), explanation ? "reason" : "number", it.text(), number));
                }
            });
        }
        return warnings.stream();
    }

    private static String cells(OutlineElement rule) {
        return rule.properties().entrySet().stream()
                .filter(it -> it.getKey().startsWith("cell."))
                .map(it -> it.getValue().value())
                .collect(Collectors.joining(" "));
    }

    /** The numbers that occur less often than before. */
    private static Stream<String> gone(String before, String after) {
        List<String> numbers = new ArrayList<>(ChangeSummary.numbers(before));
        ChangeSummary.numbers(after).forEach(numbers::remove);
        return numbers.stream().distinct();
    }

    /** In digits, with or without separators, or as a word. */
    private boolean mentions(String text, String number) {
        List<String> words = List.of(text.toLowerCase(Locale.ROOT).split("\\P{L}+"));
        return ChangeSummary.numbers(text.replaceAll("[.,](?=\\d{3}\\b)", "")).contains(number)
                || Stream.of(after.wording().textOr("number." + number, number).split(","))
                        .anyMatch(words::contains);
    }

    private ReleaseWarning warning(String file, String element, String key, Object... arguments) {
        return new ReleaseWarning(file, element, after.wording().text("outdated." + key, arguments));
    }
}
