package org.hito.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Folds optional fields away on the page. The schema and the data stay as they are. */
final class OptionalFields {

    /** The property of an optional field that most users fill in, so it stays in view. */
    static final String PROMINENT = "prominent";

    private static final Set<FieldType> FOLDABLE =
            Set.of(FieldType.TEXTFIELD, FieldType.TEXTAREA, FieldType.NUMBER, FieldType.DATE, FieldType.SELECT);

    private OptionalFields() {}

    /** After the first required field, puts each run of optional fields into a folded group. */
    static List<ViewNode> fold(List<ViewNode> siblings) {
        List<ViewNode> shown = new ArrayList<>();
        List<ViewNode> run = new ArrayList<>();
        boolean afterRequired = false;
        for (ViewNode node : siblings) {
            if (afterRequired && isFoldable(node)) {
                run.add(node);
            } else {
                shown.addAll(grouped(run));
                run.clear();
                shown.add(node);
                afterRequired |= node.required();
            }
        }
        shown.addAll(grouped(run));
        return shown;
    }

    private static boolean isFoldable(ViewNode node) {
        FormField field = node.field();
        return node.optional()
                && FOLDABLE.contains(field.type())
                && !node.money()
                && !node.conditional()
                && !node.decides()
                && field.defaultValue().isEmpty()
                && !field.properties().containsKey(PROMINENT);
    }

    /** A single field takes no more room than its fold would. */
    private static List<ViewNode> grouped(List<ViewNode> run) {
        if (run.size() < 2) {
            return run;
        }
        ViewNode first = run.get(0);
        FormField group = new FormField(
                FieldType.GROUP,
                "",
                "",
                "",
                "",
                "",
                List.of(),
                first.field().validation(),
                Optional.empty(),
                false,
                Optional.empty(),
                null,
                null,
                run.stream().map(ViewNode::field).toList(),
                Map.of(FormField.FOLDED, "true"));
        return List.of(new ViewNode(
                group,
                first.id() + "-extras",
                "",
                "",
                "",
                false,
                List.of(),
                false,
                List.of(),
                List.of(),
                List.copyOf(run),
                List.of()));
    }
}
