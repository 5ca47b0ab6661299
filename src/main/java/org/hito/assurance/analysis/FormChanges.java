package org.hito.assurance.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.assurance.analysis.VersionChange.Kind;
import org.hito.form.FieldValidation;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.FormTexts;
import org.jspecify.annotations.Nullable;

/** Compares the questions of two versions of a form. It compares their original text and names them in the user's language. */
final class FormChanges {

    private FormChanges() {}

    static List<VersionChange> between(FormSchema before, FormSchema after, FormTexts texts) {
        Map<String, FormField> old = questions(before);
        Map<String, FormField> now = questions(after);
        FormSchema oldNames = before.localised(texts);
        FormSchema names = after.localised(texts);
        List<VersionChange> changes = new ArrayList<>();
        now.forEach((path, field) -> {
            FormField then = old.get(path);
            String name = name(names, path);
            if (then == null) {
                changes.add(new VersionChange(Kind.ADDED, path, name, null, null));
                if (field.required()) {
                    changes.add(new VersionChange(Kind.REQUIRED, path, name, null, null));
                }
            } else {
                compare(then, field, name, changes);
                if (!then.options().equals(field.options())) {
                    changes.add(choices(then, field, name, options(oldNames, path), options(names, path)));
                }
            }
        });
        old.keySet().stream()
                .filter(it -> !now.containsKey(it))
                .forEach(it -> changes.add(new VersionChange(Kind.REMOVED, it, name(oldNames, it), null, null)));
        return changes;
    }

    /** The questions by path, without static text. */
    private static Map<String, FormField> questions(FormSchema form) {
        Map<String, FormField> questions = new LinkedHashMap<>();
        gather(form.fields(), questions);
        return questions;
    }

    private static void gather(List<FormField> fields, Map<String, FormField> into) {
        for (FormField field : fields) {
            if (!field.key().isEmpty()) {
                into.put(field.path(), field);
            }
            gather(field.children(), into);
        }
    }

    private static void compare(FormField then, FormField now, String name, List<VersionChange> changes) {
        if (!then.label().equals(now.label())) {
            changes.add(new VersionChange(Kind.RENAMED, now.path(), name, then.label(), now.label()));
        }
        if (then.required() != now.required()) {
            changes.add(
                    new VersionChange(now.required() ? Kind.REQUIRED : Kind.OPTIONAL, now.path(), name, null, null));
        }
        if (!rest(then).equals(rest(now))) {
            changes.add(new VersionChange(Kind.CHANGED, now.path(), name, null, null));
        }
    }

    /**
     * Lists the removed and the added options, or all options if only their order changed.
     *
     * @param oldNames the old options, in the user's language
     */
    private static VersionChange choices(
            FormField then, FormField now, String name, List<FormOption> oldNames, List<FormOption> names) {
        boolean moved = Set.copyOf(then.options()).equals(Set.copyOf(now.options()));
        return new VersionChange(
                Kind.CHANGED,
                now.path(),
                name,
                labels(moved ? then.options() : without(then.options(), now.options()), now.options(), oldNames),
                labels(moved ? now.options() : without(now.options(), then.options()), then.options(), names));
    }

    private static List<FormOption> without(List<FormOption> options, List<FormOption> others) {
        return options.stream().filter(it -> !others.contains(it)).toList();
    }

    /** An option whose label differs between the versions is shown untranslated, because both share one translation. */
    private static String labels(List<FormOption> options, List<FormOption> others, List<FormOption> names) {
        return options.stream()
                .map(it -> others.stream()
                                .anyMatch(other -> other.value().equals(it.value())
                                        && !other.label().equals(it.label()))
                        ? it.label()
                        : names.stream()
                                .filter(name -> name.value().equals(it.value()))
                                .findFirst()
                                .orElse(it)
                                .label())
                .collect(Collectors.joining(", "));
    }

    private static List<FormOption> options(FormSchema form, String path) {
        return form.field(path).map(FormField::options).orElse(List.of());
    }

    /** The remaining properties, which are compared as a whole. */
    private static List<Object> rest(FormField field) {
        FieldValidation limits = field.validation();
        return List.of(
                field.type(),
                field.help(),
                new FieldValidation(
                        false,
                        limits.minLength(),
                        limits.maxLength(),
                        limits.pattern(),
                        limits.min(),
                        limits.max(),
                        limits.decimalDigits(),
                        limits.increment()),
                field.hide(),
                field.readonly(),
                field.defaultValue(),
                maybe(field.rows()),
                maybe(field.files()),
                field.properties());
    }

    private static Optional<Object> maybe(@Nullable Object value) {
        return Optional.ofNullable(value);
    }

    private static String name(FormSchema form, String path) {
        return form.field(path)
                .map(FormField::label)
                .filter(it -> !Objects.toString(it, "").isBlank())
                .orElse(path);
    }
}
