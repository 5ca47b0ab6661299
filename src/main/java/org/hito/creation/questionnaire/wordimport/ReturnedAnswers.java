package org.hito.creation.questionnaire.wordimport;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.hito.command.FormVersion;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.creation.questionnaire.QuestionnaireExport.Table;
import org.hito.creation.questionnaire.wordimport.ReturnedValues.Entry;
import org.hito.form.FieldType;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.form.RowRule;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies a file's changes to the answers of its export, which gives what a page opened at that time would send. */
final class ReturnedAnswers {

    private final FormSchema schema;
    private final ObjectNode initial;
    private final QuestionnaireExport.Step exported;
    private final ObjectNode current;
    private final ReturnedValues values;
    private final UnreadTexts unread;
    private final ObjectNode base;
    private final ObjectNode answers;
    private final List<Entry> written = new ArrayList<>();
    private final List<Entry> unreadable = new ArrayList<>();

    /**
     * @param current the step's draft today
     * @param earlier what an earlier version of the same file sent, or null
     */
    ReturnedAnswers(
            PreparedForm form,
            Draft current,
            QuestionnaireExport.Step exported,
            @Nullable ObjectNode earlier,
            ReturnedValues values,
            UnreadTexts unread) {
        this.schema = form.schema();
        this.initial = form.initial();
        this.exported = exported;
        this.current = current.shown();
        this.values = values;
        this.unread = unread;
        this.answers = asToday(exported.answers());
        this.base = earlier == null ? answers.deepCopy() : asToday(earlier);
    }

    /** The answers for the form of today. A row whose id the draft has lost, as when a program completed the step, is recognised by its content or name. */
    private ObjectNode asToday(ObjectNode stored) {
        ObjectNode plain = FormDataValidator.carriedOver(schema, RowIds.removedFrom(stored));
        ListIds exportedIds = ListIds.of(stored);
        Set<String> currentIds = new HashSet<>(current.findValuesAsString(RowIds.KEY));
        ObjectNode known = exportedIds.applyTo(plain);
        known.findParents(RowIds.KEY).stream()
                .filter(it -> !currentIds.contains(RowIds.of(it)))
                .forEach(it -> it.asObject().remove(RowIds.KEY));
        return exportedIds.applyTo(RowNames.withIdsOf(current, schema, known));
    }

    Draft base() {
        return Draft.of(schema, initial, base);
    }

    /** Call it once. */
    Draft with(ReturnedFile file) {
        ReturnedFile.Step changes = file.step(exported.form());
        List<Entry> entries = new ArrayList<>();
        for (QuestionnaireExport.Question question : exported.questions()) {
            String text = changes.answers().get(question.field().path());
            if (text != null) {
                String place = ReturnedFileReader.place(exported, question.code(), question.field());
                entry("", question.field(), question.text(), text, answers, place)
                        .ifPresent(entries::add);
            }
        }
        write(FormField.group(schema.fields()), entries);
        for (Table table : exported.lists()) {
            Optional.ofNullable(changes.lists().get(table.list().path())).ifPresent(rows -> writeList(table, rows));
        }
        Stream.concat(
                        exported.questions().stream()
                                .filter(it -> file.missing().contains(it.code()))
                                .map(it -> it.field().path()),
                        exported.lists().stream()
                                .filter(it -> file.missing().contains(it.code()))
                                .map(it -> it.list().path()))
                .flatMap(it -> schema.field(it).stream())
                .filter(it -> !it.valueIn(base).isMissingNode())
                .forEach(it -> holder(answers, it.path())
                        .set(it.key(), it.valueIn(base).deepCopy()));
        keepUnreadable(answers, base);
        nameHiddenAnswers();
        return Draft.of(schema, initial, answers);
    }

    /** An unreadable text changes nothing, so its answer stays that of the file's earlier version. An amount keeps its currency. */
    private void keepUnreadable(ObjectNode holder, JsonNode earlier) {

        unreadable.stream()
                .filter(it -> it.holder() == holder && earlier.has(it.field().key()))
                .flatMap(it ->
                        Stream.of(it.field().key(), it.field().properties().get(FormField.CURRENCY)))
                .filter(key -> key != null && earlier.has(key))
                .forEach(key -> holder.set(key, earlier.path(key).deepCopy()));
        holder.forEachEntry((key, value) -> {
            if (value instanceof ObjectNode group) {
                keepUnreadable(group, earlier.path(key));
            }
            for (ObjectNode row : RowIds.rows(value)) {
                RowIds.rows(earlier.path(key)).stream()
                        .filter(it -> RowIds.of(it).equals(RowIds.of(row)))
                        .findFirst()
                        .ifPresent(it -> keepUnreadable(row, it));
            }
        });
    }

    /** @param above the path of the row's list with a dot, or empty */
    private Optional<Entry> entry(
            String above,
            QuestionnaireExport.Field printedField,
            String printed,
            String text,
            ObjectNode row,
            String place) {
        FormField field = schema.field(printedField.path()).orElse(null);
        if (field == null
                || field.readonly()
                || field.type() == FieldType.FILES
                || field.type().isContainer()) {
            unread.add(field == null ? UnreadReason.NOT_ASKED : UnreadReason.NOT_WRITABLE, place, text);
            return Optional.empty();
        }
        return Optional.of(new Entry(
                field, printedField, printed, text, holder(row, field.path().substring(above.length())), place));
    }

    /** The object that has the last key of this path. */
    private static ObjectNode holder(ObjectNode root, String path) {
        int dot = path.indexOf('.');
        return dot < 0 ? root : holder(root.withObjectProperty(path.substring(0, dot)), path.substring(dot + 1));
    }

    /** Groups with their own key can repeat the keys of other fields, so each is read apart. */
    private void write(FormField root, List<Entry> entries) {
        written.addAll(entries);
        entries.stream()
                .collect(Collectors.groupingBy(
                        it -> it.field().path().replaceFirst("\\.?[^.]*$", ""),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((parent, level) ->
                        unreadable.addAll(values.write(schema.field(parent).orElse(root), level)));
    }

    private void writeList(Table table, List<ReturnedFile.Row> returned) {
        String place = ReturnedFileReader.place(exported, table.code(), table.list());
        FormField list = schema.field(table.list().path())
                .filter(it -> it.type() == FieldType.LIST)
                .orElse(null);
        if (list == null) {
            returned.stream()
                    .filter(it -> !it.cells().isEmpty())
                    .forEach(it -> unread.add(UnreadReason.NOT_ASKED, place, text(it)));
            return;
        }
        List<ObjectNode> before = RowIds.rows(list.valueIn(answers));
        List<ObjectNode> rows = new ArrayList<>();
        for (ReturnedFile.Row line : list.hasOwnRows() ? returned : withEmptiedRows(table, returned)) {
            Integer index = line.index();
            boolean known = index != null && index < before.size();
            ObjectNode row = known ? before.get(Objects.requireNonNull(index)) : answers.objectNode();
            if (list.hasOwnRows()
                    ? rows.size() == RowRule.MAX_ROWS
                    : !known || !isStillAt(list, Objects.requireNonNull(index))) {
                if (!line.cells().isEmpty()) {
                    unread.add(UnreadReason.NO_ROOM, place, text(line));
                }
                continue;
            }
            rows.add(row);
            List<Entry> entries = new ArrayList<>();
            for (QuestionnaireExport.Field column : table.columns()) {
                Optional.ofNullable(line.cells().get(column.path()))
                        .flatMap(text -> entry(
                                list.path() + ".",
                                column,
                                "",
                                text,
                                row,
                                place + " › " + rowName(table, line, rows.size()) + " › " + column.label()))
                        .ifPresent(entries::add);
            }
            write(list, entries);
        }
        if (list.hasOwnRows()) {
            new NewRowIds(list, rows, before)
                    .assign(RowIds.rows(list.valueIn(base)), RowIds.rows(list.valueIn(current)));
            holder(answers, list.path()).putArray(list.key()).addAll(rows);
        }
    }

    /** A list of fixed length keeps a row that the file lacks, without its answers. */
    private List<ReturnedFile.Row> withEmptiedRows(Table table, List<ReturnedFile.Row> returned) {
        Map<String, String> emptied = table.columns().stream()
                .filter(column -> schema.field(column.path())
                        .filter(it -> !it.readonly()
                                && it.type() != FieldType.FILES
                                && !it.type().isContainer())
                        .isPresent())
                .collect(Collectors.toMap(QuestionnaireExport.Field::path, _ -> ""));
        Stream<ReturnedFile.Row> missing = table.rows().stream()
                .filter(row -> returned.stream().noneMatch(it -> Objects.equals(it.index(), row.index())))
                .map(it -> new ReturnedFile.Row(it.index(), emptied));
        return Stream.concat(returned.stream(), missing).toList();
    }

    /** Rows of fixed lists are known by position, and Hito may have put another gap or remark there. */
    private boolean isStillAt(FormField list, int index) {
        JsonNode today = list.valueIn(initial).path(index);
        JsonNode then = list.valueIn(exported.answers()).path(index);
        return FormField.flatten(list.children()).stream()
                .filter(it -> it.readonly() && then.has(it.key()))
                .allMatch(it -> FormVersion.isSame(then.path(it.key()), today.path(it.key())));
    }

    /** The file shows every question, but the form asks some only after certain answers. */
    private void nameHiddenAnswers() {
        List<Entry> given = written.stream()
                .filter(it -> !FormVersion.isEmpty(it.holder().path(it.field().key())))
                .toList();
        schema.dropHidden(answers, initial);
        Set<JsonNode> remaining = Collections.newSetFromMap(new IdentityHashMap<>());
        collect(answers, remaining);
        given.stream()
                .filter(it -> !remaining.contains(it.holder())
                        || !it.holder().has(it.field().key()))
                .forEach(it -> unread.add(UnreadReason.NOT_ASKED, it.place(), it.text()));
    }

    private static void collect(JsonNode node, Set<JsonNode> containers) {
        if (node.isContainer()) {
            containers.add(node);
            node.forEach(it -> collect(it, containers));
        }
    }

    private static String rowName(Table table, ReturnedFile.Row line, int number) {

        Integer index = line.index();
        String exportedName = index == null ? "" : table.nameOf(table.rows().get(index));
        String name = line.cells().getOrDefault(table.name(), exportedName);
        return name.isBlank() ? String.valueOf(number) : StringUtils.abbreviate(name, "…", 60);
    }

    static String text(ReturnedFile.Row row) {
        return String.join(" | ", row.cells().values());
    }
}
