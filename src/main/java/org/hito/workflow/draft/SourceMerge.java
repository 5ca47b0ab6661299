package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.hito.command.FormVersion;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.RowIds;
import org.hito.form.SourceValues;
import org.hito.form.SourceValues.Origin;
import org.hito.form.SourceValues.State;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A three-way merge of a form's answers with their sources, against what the sources said before. What nobody has edited follows
 * its source, and what somebody typed is never overwritten.
 *
 * @param answers after the merge, with the ids of their rows
 * @param sources with the values to store beside these answers. An open question keeps its old values, so it is asked again
 */
public record SourceMerge(ObjectNode answers, FormSources sources, List<SourceChange> changes) {

    /** The answer to a {@linkplain SourceChange#isQuestion question}. */
    public enum Decision {
        OPEN,
        /** The person's cell or row stays. */
        KEEP,
        /** The cell takes the source's value, or the row leaves. */
        FOLLOW
    }

    /** @param answers with the ids of their rows; they are not modified */
    public static SourceMerge of(
            FormSchema schema, ObjectNode answers, FormSources sources, Function<SourceChange, Decision> decisions) {
        return of(schema, answers, sources, Set.of(), decisions);
    }

    /** @param carried the ids of rows that were carried, although the stored source values may not have them */
    static SourceMerge of(
            FormSchema schema,
            ObjectNode answers,
            FormSources sources,
            Set<String> carried,
            Function<SourceChange, Decision> decisions) {
        ObjectNode merged = answers.deepCopy();
        List<SourceChange> changes = new ArrayList<>();
        Map<String, List<Origin>> origins = new HashMap<>(sources.seen().lists());
        Set<String> ordered = new HashSet<>(sources.seen().ordered());
        for (Cell list : Cell.lists(schema, merged)) {
            String path = list.field().path();
            FormSources.Rows rows = sources.lists().get(path);
            if (rows != null) {
                SourceRowMerge merge = new SourceRowMerge(list, rows, decisions, changes);
                origins.put(path, merge.merge(origins.get(path), carried, ordered.contains(path)));
                if (merge.isOrdered()) {
                    ordered.add(path);
                }
            }
        }
        Map<String, Cell> cells = Cell.values(schema, merged);
        sources.values().forEach((key, now) -> {
            Cell cell = cells.get("." + key);
            JsonNode before = sources.seen().values().get(key);
            if (cell != null && before != null && !FormVersion.isSame(before, now) && isUntouched(cell, before)) {
                String source = cell.field().properties().getOrDefault(FormField.FROM, "");
                changes.add(new SourceChange(
                        SourceChange.Kind.FOLLOWED, cell.field(), cell.path(), "", "", source, cell.value(), now));
                cell.set(now);
            }
        });
        Map<String, JsonNode> values = new HashMap<>(sources.seen().values());
        values.putAll(sources.values());
        return new SourceMerge(merged, sources.having(new SourceValues(origins, values, ordered)), changes);
    }

    private static boolean isUntouched(Cell cell, JsonNode before) {
        return FormVersion.isSame(
                cell.value(), before.isNull() ? cell.field().preselected().orElse(before) : before);
    }

    /** The source values of answers that a person has submitted as they are. Only later changes will count as differences. */
    public static SourceValues settled(FormSchema schema, ObjectNode answers, FormSources sources) {
        SourceValues seen =
                of(schema, answers, sources, it -> Decision.KEEP).sources().seen();
        Map<String, List<Origin>> origins = new HashMap<>(seen.lists());
        for (FormField list : schema.lists()) {
            List<String> ids =
                    RowIds.rows(list.valueIn(answers)).stream().map(RowIds::of).toList();
            origins.computeIfPresent(
                    list.path(),
                    (path, all) -> all.stream()
                            .filter(it -> it.state() != State.LEFT || ids.contains(it.row()))
                            .map(it -> it.in(
                                    it.state() == State.LEFT || it.state() == State.KEPT
                                            ? State.KEPT
                                            : State.FOLLOWING))
                            .toList());
        }
        return new SourceValues(origins, seen.values(), seen.ordered());
    }
}
