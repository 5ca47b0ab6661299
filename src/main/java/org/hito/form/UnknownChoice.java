package org.hito.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.util.MultiValueMap;

/**
 * A text in a list's column that is none of its options, usually because it was pasted. The page asks once for all its rows what
 * it means.
 *
 * @param id the id of the question's HTML element
 * @param rows how many rows have it
 */
public record UnknownChoice(String id, FormField field, String text, int rows) {

    private static final int MOST = 20;
    private static final String TEXT = "_unknown.";
    private static final String MEANT = "_meant.";

    /** The answer that empties the cells. */
    private static final String NOTHING = "_none";

    /** The questions about these rows of a list. Further ones follow when they are answered. */
    static List<UnknownChoice> in(String listId, List<ViewNode.ViewRow> rows) {
        Map<List<String>, List<ViewNode>> cells = rows.stream()
                .flatMap(it -> it.children().stream())
                .flatMap(ViewNode::withDescendants)
                .filter(it -> !it.hidden() && it.hasUnknownChoice())
                .collect(Collectors.groupingBy(
                        it -> List.of(it.field().path(), it.value()), LinkedHashMap::new, Collectors.toList()));
        List<UnknownChoice> questions = new ArrayList<>();
        for (List<ViewNode> same : cells.values()) {
            ViewNode first = same.get(0);
            questions.add(new UnknownChoice(
                    listId + "-unknown-" + questions.size(), first.field(), first.value(), same.size()));
        }
        return questions.stream().limit(MOST).toList();
    }

    /** Returns the values that a page sent for a field, with its user's answer in place of an unknown one. */
    static List<String> settled(FormField field, List<String> sent, MultiValueMap<String, String> params) {
        List<String> meant = params.getOrDefault(MEANT + field.path(), List.of());
        int at = sent.size() == 1
                ? params.getOrDefault(TEXT + field.path(), List.of()).indexOf(sent.get(0))
                : -1;
        if (at < 0 || at >= meant.size() || meant.get(at).isEmpty()) {
            return sent;
        }
        return List.of(meant.get(at).equals(NOTHING) ? "" : meant.get(at));
    }

    public String textName() {
        return TEXT + field.path();
    }

    public String answerName() {
        return MEANT + field.path();
    }
}
