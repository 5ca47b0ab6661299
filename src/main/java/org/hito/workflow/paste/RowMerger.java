package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.hito.form.FormField;
import org.hito.form.HiddenFields;
import org.hito.form.PasteSource;
import org.hito.form.RowRule;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Puts pasted rows into a copy of a list's rows. It fills empty cells and adds rows, and overwrites an answer only on request. */
final class RowMerger {

    private final ListRows list;
    private final Map<FormField, Integer> columns;
    private final ObjectNode defaults;
    private final PasteReport report;
    private final List<ObjectNode> existing = new ArrayList<>();
    private final List<ObjectNode> appended = new ArrayList<>();
    private final Set<Integer> matched = new HashSet<>();
    private final Set<String> pastedNames = new HashSet<>();
    private final Map<Sheet.Line, String> newNames = new LinkedHashMap<>();
    private final boolean replaces;
    private int added;
    private int completed;

    /** @param defaults the values of a new row that does not bring them */
    RowMerger(
            ListRows list, Map<FormField, Integer> columns, ObjectNode defaults, boolean replaces, PasteReport report) {
        this.replaces = replaces;
        this.list = list;
        this.columns = columns;
        this.defaults = defaults;
        this.report = report;
        list.before()
                .forEach(it -> existing.add(it instanceof ObjectNode row ? row.deepCopy() : defaults.objectNode()));
    }

    /**
     * Completes the row of the same name, or else one that lacks its name, or else adds one.
     *
     * @param index of the row onto which it was pasted
     */
    void mergeByName(int index, Sheet.Line line, ObjectNode pasted) {
        String name = list.nameOf(pasted);
        String written =
                list.name().map(it -> pasted.path(it.key()).asString("")).orElse("");
        if (!name.isEmpty() && !pastedNames.add(name) && list.list().listsParticipants()) {
            report.addRow("paste.repeated", line, written);
            return;
        }
        Optional<Integer> match =
                name.isEmpty() ? Optional.empty() : findMatch(name, pasted).or(() -> findNameless(index, pasted));
        if (match.isEmpty()) {
            newNames.put(line, written);
            append(line, pasted);
            return;
        }
        matched.add(match.get());
        ObjectNode row = existing.get(match.get());
        if (!complete(row, line, pasted) && list.conflicts(row, pasted).isEmpty()) {
            report.addRow("paste.unchanged", line, written);
        }
    }

    /** Completes the row at this index, or adds one if the list ends before it. */
    void mergeAt(int index, Sheet.Line line, ObjectNode pasted) {
        if (index >= existing.size()) {
            append(line, pasted);
        } else if (list.list().hasOwnRows() && list.isBlank(existing.get(index))) {
            add(existing.get(index), line, pasted);
        } else {
            complete(existing.get(index), line, pasted);
        }
    }

    /** @param replacesBlankRows whether added rows take the place of the blank ones */
    PastedRows.Result result(boolean replacesBlankRows, @Nullable PasteSource source) {
        // If most rows were known, the others may be old wordings of them.
        if (matched.size() > newNames.size() && list.list().hasOwnRows()) {
            newNames.forEach((line, name) -> report.addRow("paste.new-name", line, name));
        }
        ArrayNode rows = defaults.arrayNode();
        existing.stream()
                .filter(it -> !(replacesBlankRows && !appended.isEmpty() && list.isBlank(it)))
                .forEach(rows::add);
        rows.addAll(appended);
        if (!appended.isEmpty() && rows.size() > RowRule.MAX_ROWS) {
            throw new BadInput("problem.paste-rows", RowRule.MAX_ROWS, rows.size());
        }
        return new PastedRows.Result(rows, report.messages(added, completed), source);
    }

    /** Of several rows with this name, the first of those that agree most. */
    private Optional<Integer> findMatch(String name, ObjectNode pasted) {
        Predicate<Integer> fits = it -> list.conflicts(existing.get(it), pasted).isEmpty();
        return IntStream.range(0, existing.size())
                .boxed()
                .filter(it -> !matched.contains(it) && list.isCalled(existing.get(it), name))
                .filter(it ->
                        replaces || list.identifiesByName() || list.onlyCompletes(columns.keySet()) || fits.test(it))
                .max(Comparator.comparing(fits::test)
                        .thenComparingLong(it -> list.countAgreements(existing.get(it), pasted)));
    }

    /** The one that agrees most, or else the one at this index. */
    private Optional<Integer> findNameless(int index, ObjectNode pasted) {
        return IntStream.range(0, existing.size())
                .boxed()
                .filter(it -> !matched.contains(it) && !list.isBlank(existing.get(it)))
                .filter(it -> list.nameOf(existing.get(it)).isEmpty())
                .filter(it -> list.conflicts(existing.get(it), pasted).isEmpty())
                .filter(it -> it == index || list.countAgreements(existing.get(it), pasted) > 0)
                .max(Comparator.comparingLong((Integer it) -> list.countAgreements(existing.get(it), pasted))
                        .thenComparing(it -> it == index));
    }

    private void append(Sheet.Line line, ObjectNode pasted) {
        if (list.list().hasOwnRows()) {
            ObjectNode row = defaults.objectNode();
            add(row, line, pasted);
            appended.add(row);
        } else {
            report.addRow("paste.surplus", line, line.words());
        }
    }

    private void add(ObjectNode row, Sheet.Line line, ObjectNode pasted) {
        row.setAll(defaults.deepCopy());
        for (FormField field : list.fields()) {
            if (pasted.has(field.key()) && list.isWritable(field)) {
                row.set(field.key(), pasted.get(field.key()));
            }
        }
        list.fields().stream()
                .filter(it -> !pasted.has(it.key()) && it.preselected().isEmpty())
                .filter(it -> !it.labelOf(row.path(it.key()).stringValue("")).isEmpty())
                .forEach(it -> report.addCell(
                        "paste.default", line, it, it.labelOf(row.path(it.key()).asString())));
        dropHidden(row, line, pasted, defaults.objectNode());
        added++;
    }

    /** Returns whether the row gained a value. */
    private boolean complete(ObjectNode row, Sheet.Line line, ObjectNode pasted) {
        ObjectNode before = row.deepCopy();
        List<FormField> conflicts = list.conflicts(row, pasted);
        for (FormField field : list.fields()) {
            JsonNode value = pasted.path(field.key());
            if (conflicts.contains(field) && replaces && list.isWritable(field) && !list.isName(field)) {
                row.set(field.key(), value);
            } else if (conflicts.contains(field)) {
                report.addCell("paste.kept", line, field, written(field, line, value));
            } else if (list.isWritable(field)
                    && !ListRows.isAbsent(value)
                    && ListRows.isEmpty(field, row.path(field.key()))) {
                row.set(field.key(), value);
            }
        }
        dropHidden(row, line, pasted, before);
        boolean changed = !row.equals(before);
        completed += changed ? 1 : 0;
        return changed;
    }

    /** Reports the pasted and earlier values that the page would drop. Defaults go without a word. */
    private void dropHidden(ObjectNode row, Sheet.Line line, ObjectNode pasted, ObjectNode before) {
        for (FormField field : HiddenFields.in(list.list(), row)) {
            if (list.isWritable(field)) {
                JsonNode value = row.remove(field.key());
                if ((pasted.has(field.key()) || before.has(field.key())) && !ListRows.isEmpty(field, value)) {
                    report.addCell("paste.hidden", line, field, written(field, line, value));
                }
            }
        }
    }

    private String written(FormField field, Sheet.Line line, JsonNode value) {
        Integer column = columns.get(field);
        return column == null || line.cell(column).isEmpty() ? value.asString("") : line.cell(column);
    }
}
