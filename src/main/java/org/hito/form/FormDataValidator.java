package org.hito.form;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hito.form.typed.PlainText;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Validates submitted data against a form schema. Safe for malicious input: it never throws, whatever the shape of the JSON. */
public final class FormDataValidator {
    /** How strictly the data are validated. */
    public enum Mode {
        /** Checks everything required to complete a task. */
        COMPLETE,
        /** Checks only types, options, maximum lengths, and unknown and read-only keys. Answers may be missing. */
        DRAFT
    }

    private final Mode mode;
    private final ValidationCollector validationCollector = new ValidationCollector();

    private FormDataValidator(Mode mode) {
        this.mode = mode;
    }

    /** @param initial the form's initial data, from which read-only values are taken */
    public static FormValidationResult check(FormSchema schema, ObjectNode sent, ObjectNode initial, Mode mode) {
        FormDataValidator check = new FormDataValidator(mode);
        ObjectNode data = check.object(schema.fields(), sent, initial, "").valid();
        return new FormValidationResult(
                data, check.validationCollector.errors(), check.validationCollector.documents());
    }

    /** Converts the answers to an earlier version of a form into initial data for this version. */
    public static ObjectNode carriedOver(FormSchema schema, ObjectNode answers) {
        ObjectNode carried = answers.deepCopy();
        AnswerMigration.rename(schema.fields(), carried);
        AnswerMigration.dropUnknown(schema.fields(), carried);
        return carried;
    }

    /** Returns the data for a page: the submitted or draft answers, with the read-only values of the initial data. */
    public static ObjectNode overlay(FormSchema schema, ObjectNode answers, ObjectNode initial) {
        return ReadOnlyOverlay.of(schema.fields(), answers, initial);
    }

    private ValidatedAnswers object(List<FormField> fields, ObjectNode sent, ObjectNode initial, String at) {
        ValidatedAnswers answers = new ValidatedAnswers();
        Set<String> known = new HashSet<>();
        level(fields, new Level(sent, initial, at, answers, known), false);
        for (String name : sent.propertyNames()) {
            boolean rowId = at.endsWith("].") && name.equals(RowIds.KEY) && RowIds.isValid(RowIds.of(sent));
            if (!known.contains(name) && !rowId) {
                validationCollector.reject(at + name, "unknown");
            }
        }
        return answers;
    }

    private record Level(ObjectNode sent, ObjectNode initial, String at, ValidatedAnswers answers, Set<String> known) {}

    private void level(List<FormField> fields, Level level, boolean inHidden) {
        for (FormField field : fields) {
            boolean hidden = inHidden || level.answers().hide(field);
            if (!field.hasKey()) {
                level(field.children(), level, hidden);
                continue;
            }
            level.known().add(field.key());
            answer(field, level, hidden);
        }
    }

    private void answer(FormField field, Level level, boolean hidden) {
        String at = level.at() + field.key();
        JsonNode sent = level.sent().get(field.key());
        JsonNode initial = level.initial().get(field.key());
        if (hidden) {
            if (sent != null && mode == Mode.COMPLETE) {
                validationCollector.reject(at, "hidden");
            }
        } else if (field.readonly()) {
            if (sent != null) {
                validationCollector.reject(at, "readonly");
            }
            if (initial != null) {
                level.answers().put(field, initial);
            }
        } else if (field.type() == FieldType.GROUP) {
            group(field, level.answers(), sent, initial, at);
        } else if (field.type() == FieldType.LIST) {
            list(field, level.answers(), sent, initial, at);
        } else {
            // An unchanged activity may have been stored before its code had to be listed.
            boolean stored = TextCheck.isActivity(field) && sent != null && sent.isString() && sent.equals(initial);
            value(field, level.answers(), acceptable(field, sent, initial), at, stored ? Mode.DRAFT : mode);
        }
    }

    /** An unchanged text may have been stored before its characters were forbidden. It is cleaned, not rejected. */
    private static @Nullable JsonNode acceptable(FormField field, @Nullable JsonNode sent, @Nullable JsonNode initial) {
        boolean manyLines = field.type() == FieldType.TEXTAREA;
        boolean text = manyLines || field.type() == FieldType.TEXTFIELD;
        return text && sent != null && sent.isString() && sent.equals(initial)
                ? JsonNodeFactory.instance.stringNode(PlainText.withoutControls(sent.stringValue(), manyLines))
                : sent;
    }

    private void value(FormField field, ValidatedAnswers answers, @Nullable JsonNode sent, String at, Mode checked) {
        ValueCheck.Result result = ValueCheck.of(field, sent, checked);
        if (result.error() != null) {
            validationCollector.reject(at, result.error());
        } else if (result.value() != null) {
            answers.put(field, result.value());
            if (field.type() == FieldType.FILES) {
                validationCollector.documents(at, field.fileRule().accept(), result.value());
            }
        }
        if (result.seen() != null) {
            answers.see(field, result.seen());
        }
    }

    private void group(
            FormField group, ValidatedAnswers answers, @Nullable JsonNode sent, @Nullable JsonNode initial, String at) {
        if (sent != null && !sent.isNull() && !sent.isObject()) {
            validationCollector.reject(at, "type", group);
            return;
        }
        ObjectNode inside = object(
                        group.children(), FieldVisibility.orEmpty(sent), FieldVisibility.orEmpty(initial), at + ".")
                .valid();
        if (!inside.isEmpty() || sent instanceof ObjectNode) {
            answers.put(group, inside);
        }
    }

    private void list(
            FormField list, ValidatedAnswers answers, @Nullable JsonNode sent, @Nullable JsonNode initial, String at) {
        if (sent != null && !sent.isNull() && !sent.isArray()) {
            validationCollector.reject(at, "type", list);
            return;
        }
        boolean given = sent instanceof ArrayNode;
        ArrayNode rows = sent instanceof ArrayNode array ? array : JsonNodeFactory.instance.arrayNode();
        int fixed = initial instanceof ArrayNode array
                ? array.size()
                : list.rowRule().defaultRows();
        if (rows.size() > RowRule.MAX_ROWS) {
            validationCollector.reject(at, "max", list, RowRule.MAX_ROWS, rows.size());
            return;
        }
        ArrayNode valid = JsonNodeFactory.instance.arrayNode();
        int count = list.rowRule().addRemove() || given ? rows.size() : fixed;
        for (int i = 0; i < count; i++) {
            String row = at + "[" + i + "]";
            if (!list.rowRule().addRemove() && i >= fixed) {
                validationCollector.reject(row, "unknown");
            } else if (i < rows.size() && !rows.get(i).isObject()) {
                validationCollector.reject(row, "type", list);
            } else {
                ObjectNode before = FieldVisibility.orEmpty(initial == null ? null : initial.get(i));
                valid.add(object(list.children(), FieldVisibility.orEmpty(rows.get(i)), before, row + ".")
                        .valid());
            }
        }
        missingRows(list, given ? rows.size() : count, fixed, at);
        if (given || !valid.isEmpty()) {
            answers.put(list, valid);
        }
    }

    private void missingRows(FormField list, int count, int fixed, String at) {
        if (mode == Mode.DRAFT) {
            return;
        }
        if (!list.rowRule().addRemove()) {
            for (int i = count; i < fixed; i++) {
                validationCollector.reject(at + "[" + i + "]", "required", list);
            }
        } else if (list.required() && count == 0) {
            validationCollector.reject(at, "required", list);
        }
    }
}
