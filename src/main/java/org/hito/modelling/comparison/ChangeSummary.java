package org.hito.modelling.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.modelling.comparison.FileChanges.Change;
import org.hito.modelling.comparison.FileChanges.Detail;
import org.hito.modelling.comparison.FileChanges.Status;
import org.hito.workflow.validation.TranslationFile;

/**
 * Groups the differences between two model releases (versions of the processes and forms) into the edits that a person
 * made. A new process step with its form and English texts counts as one edit. So does a new file, or a changed
 * threshold that several rules share.
 */
final class ChangeSummary {

    private static final Pattern NUMBER = Pattern.compile("\\d+(?:\\.\\d+)?");

    private final ReleaseFileSet before;
    private final ReleaseFileSet after;
    private final ComparisonTexts comparisonTexts;
    private final List<FileChanges> differences;
    private final Map<String, FileChanges> summary = new LinkedHashMap<>();

    ChangeSummary(ReleaseFileSet before, ReleaseFileSet after, List<FileChanges> differences) {
        this.before = before;
        this.after = after;
        this.comparisonTexts = after.wording();
        this.differences = differences;
    }

    List<FileChanges> files() {
        differences.forEach(it -> summary.put(it.file(), it));
        for (FileChanges file : differences) {
            if (summary.containsKey(file.file()) && !file.changes().isEmpty() && !isTranslation(file)) {
                summary.put(file.file(), file.with(group(file)));
            }
        }
        differences.stream()
                .filter(it -> isTranslation(it) && it.status() != Status.UNREADABLE)
                .forEach(this::distribute);
        return List.copyOf(summary.values());
    }

    static List<String> numbers(String text) {
        return NUMBER.matcher(text).results().map(MatchResult::group).toList();
    }

    private static boolean isTranslation(FileChanges file) {
        return file.file().endsWith(".properties");
    }

    private List<Change> group(FileChanges file) {
        String name = file.file();
        if (!name.endsWith(".bpmn")) {
            return file.status() != Status.CHANGED
                    ? List.of(whole(file, file.changes()))
                    : name.endsWith(".dmn") ? byThreshold(file.changes()) : file.changes();
        }
        List<Change> changes = file.status() != Status.CHANGED
                ? file.changes()
                : ReleaseFileSet.ifReadable(() -> new ProcessChangeSummary(
                                        before.process(name), after.process(name), file.changes(), comparisonTexts)
                                .changes())
                        .orElse(file.changes());
        List<Change> steps = changes.stream().map(it -> withQuestions(name, it)).toList();
        file.changes().forEach(it -> form(name, it).ifPresent(form -> summary.remove(form.file())));
        return file.status() == Status.CHANGED
                ? (steps.isEmpty() ? file.changes() : steps)
                : List.of(whole(file, steps));
    }

    private Change whole(FileChanges file, List<Change> parts) {
        Set<String> boilerplate =
                Set.of(comparisonTexts.label("isExecutable"), comparisonTexts.label("camunda.historyTimeToLive"));
        return new Change(
                file.status(),
                "",
                file.title(),
                parts.stream()
                        .map(it -> it.with(it.details().stream()
                                .filter(detail -> !boilerplate.contains(detail.label()))
                                .toList()))
                        .filter(it -> !it.details().isEmpty())
                        .map(Change::asDetail)
                        .toList());
    }

    private Change withQuestions(String process, Change step) {
        return form(process, step)
                .filter(it -> it.status() == Status.ADDED)
                .map(form -> form.changes().stream()
                        .filter(it -> !it.element().isEmpty())
                        .map(Change::title)
                        .collect(Collectors.joining("\n")))
                .map(it -> plus(step, new Detail(comparisonTexts.text("questions"), null, it)))
                .orElse(step);
    }

    /** The form that was added or removed together with a step. */
    private Optional<FileChanges> form(String process, Change step) {
        if (step.status() == Status.CHANGED) {
            return Optional.empty();
        }
        return (step.status() == Status.ADDED ? after : before)
                .process(process)
                .form(step.element())
                .flatMap(id -> differences.stream()
                        .filter(it -> it.file().endsWith("/" + id + ".form") && it.status() == step.status())
                        .findFirst());
    }

    private List<Change> byThreshold(List<Change> rules) {
        return rules.stream()
                .collect(Collectors.groupingBy(this::threshold, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(group -> group.size() == 1
                        ? group.get(0)
                        : new Change(
                                Status.CHANGED,
                                group.get(0).element(),
                                comparisonTexts.text("threshold", group.size()),
                                group.stream()
                                        .flatMap(rule -> rule.details().stream()
                                                .map(it -> new Detail(
                                                        rule.title() + " · " + it.label(), it.before(), it.after())))
                                        .toList()))
                .toList();
    }

    /** The same for the rules in whose cells one number has become another. */
    private List<Object> threshold(Change rule) {
        List<Object> cells = rule.details().stream()
                .filter(it -> !it.label().equals(comparisonTexts.label("description")))
                .filter(it -> !numbers(Objects.toString(it.before(), "")).isEmpty())
                .<Object>map(it -> List.of(it.label(), numbers(Objects.toString(it.before(), "")), numbers(it.after())))
                .toList();
        return cells.isEmpty() ? List.of(rule) : cells;
    }

    /** Leaves a translation as a change of its own only if its Spanish text has no entry. */
    private void distribute(FileChanges bundle) {
        Map<String, String> english = TranslationFile.parse(after.files().getOrDefault(bundle.file(), new byte[0]));
        Map<String, String> oldTexts = spanish(before);
        Map<String, String> newTexts = spanish(after);
        List<Change> own = new ArrayList<>();
        for (Change text : bundle.changes()) {
            String key = text.element();
            Detail detail = new Detail(
                    comparisonTexts.text("english"), null, english.getOrDefault(key, comparisonTexts.text("not-set")));
            boolean attached = oldTexts.containsKey(key) != newTexts.containsKey(key) || attach(key, detail);
            // The label of an arrow has no entry of its own, and is part of that of its source.
            if (!attached && Objects.equals(oldTexts.get(key), newTexts.get(key))) {
                own.add(text);
            }
        }
        if (own.isEmpty()) {
            summary.remove(bundle.file());
        } else {
            summary.put(bundle.file(), new FileChanges(bundle.file(), bundle.title(), Status.CHANGED, own));
        }
    }

    private Map<String, String> spanish(ReleaseFileSet files) {
        Map<String, String> texts = new HashMap<>();
        differences.forEach(it -> texts.putAll(files.spanish(it.file())));
        return texts;
    }

    private boolean attach(String key, Detail translation) {
        for (FileChanges file : summary.values()) {
            for (Change change : file.changes()) {
                if ((key + ".").startsWith(file.textPrefix() + "." + change.element() + ".")) {
                    summary.put(
                            file.file(),
                            file.with(file.changes().stream()
                                    .map(it -> it.equals(change) ? plus(it, translation) : it)
                                    .toList()));
                    return true;
                }
            }
        }
        return false;
    }

    private static Change plus(Change change, Detail detail) {
        return change.with(
                Stream.concat(change.details().stream(), Stream.of(detail)).toList());
    }
}
