package org.hito.modelling.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.modelling.comparison.FileChanges.Change;
import org.hito.modelling.comparison.FileChanges.Status;
import org.hito.workflow.validation.ModelFiles;
import org.hito.workflow.validation.RegionTranslations;
import org.hito.workflow.validation.TranslationFile;
import tools.jackson.core.JacksonException;

/**
 * One side of a comparison of model releases: all files of a release, including those shipped with Hito, and the localised
 * texts that describe them.
 */
record ReleaseFileSet(Map<String, byte[]> files, ComparisonTexts wording) {

    private static final Pattern COMPARED = Pattern.compile(".*\\.(bpmn|dmn|form|properties)");

    byte[] content(String file) {
        return Objects.requireNonNull(files.get(file));
    }

    /** One entry for each file that differs, in the order of the paths. */
    List<FileChanges> changesSince(ReleaseFileSet base) {
        return Stream.concat(base.files.keySet().stream(), files.keySet().stream())
                .distinct()
                .filter(COMPARED.asMatchPredicate())
                .filter(it -> !Arrays.equals(base.files.get(it), files.get(it)))
                .sorted()
                .map(it -> changesSince(base, it))
                .toList();
    }

    private FileChanges changesSince(ReleaseFileSet base, String file) {
        Outline before = ifReadable(() -> base.outline(file)).orElse(Outline.EMPTY);
        Outline after = ifReadable(() -> outline(file)).orElse(null);
        if (after == null) {
            return new FileChanges(file, file, Status.UNREADABLE, List.of());
        }
        List<Change> changes = new OutlineComparison(before, after, wording).changes();
        if (!files.containsKey(file)) {
            return new FileChanges(file, before.title(), Status.REMOVED, changes);
        }
        Status status = base.files.containsKey(file) ? Status.CHANGED : Status.ADDED;
        return new FileChanges(file, after.title(), changes.isEmpty() ? Status.LAYOUT_ONLY : status, changes);
    }

    Outline outline(String file) {
        byte[] content = files.get(file);
        if (content == null) {
            return Outline.EMPTY;
        }
        return switch (file.substring(file.lastIndexOf('.'))) {
            case ".bpmn" -> process(file).outline();
            case ".dmn" -> new TableOutline(ModelFiles.id(file), content, wording).outline();
            case ".form" -> new FormOutline(file, content, wording).outline();
            default -> translations(file, content);
        };
    }

    ProcessOutline process(String file) {
        return new ProcessOutline(ModelFiles.id(file), content(file), this::form, wording);
    }

    /** The Spanish texts of a model or a form by their keys. A missing or broken file has none. */
    Map<String, String> spanish(String file) {
        try {
            return files.containsKey(file)
                    ? RegionTranslations.spanish(new TreeMap<>(Map.of(file, content(file))))
                    : Map.of();
        } catch (RuntimeException broken) {
            return Map.of();
        }
    }

    private Optional<FormOutline> form(String id) {
        return files.entrySet().stream()
                .filter(it -> it.getKey().endsWith("/" + id + ".form"))
                .findFirst()
                .flatMap(it -> ifReadable(() -> new FormOutline(it.getKey(), it.getValue(), wording)));
    }

    private Outline translations(String file, byte[] content) {
        List<OutlineElement> parts = new ArrayList<>();
        TranslationFile.parse(content).forEach((key, text) -> {
            OutlineElement outlineElement =
                    new OutlineElement(key, wording.text("kind.translation"), wording.quote(text));
            outlineElement.put("translation", wording.label("text"), text, text);
            parts.add(outlineElement);
        });
        return new Outline(wording.textOr("translations." + ModelFiles.id(file), file), parts, List.of());
    }

    /** A draft may contain a broken file, which the model check reports. */
    static <T> Optional<T> ifReadable(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (IllegalArgumentException | JacksonException unreadable) {
            return Optional.empty();
        }
    }
}
