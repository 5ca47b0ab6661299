package org.hito.form;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/**
 * What the sources of a form's carried lists and prefilled answers say now, and what they said before.
 *
 * @param lists by the path of the list. A list whose source the user may not read is absent, and stays as it is
 * @param values the single prefilled answers by key; a null node if the source has none
 * @param seen what they said when the answers last followed them
 * @param title returns the title of a source in the user's language
 */
public record FormSources(
        Map<String, Rows> lists, Map<String, JsonNode> values, SourceValues seen, UnaryOperator<String> title) {

    public static final FormSources NONE = new FormSources(Map.of(), Map.of(), SourceValues.UNKNOWN, it -> it);

    /** The rows that a list can take. */
    public record Rows(CarriedList list, List<CarriedList.Row> rows) {

        /** Whether the list takes this row without being asked. */
        public boolean isInitial(CarriedList.Row row) {
            return list.isInitial(row, rows);
        }

        /** The origin of a list's row that has just followed this source row. */
        public SourceValues.Origin origin(String id, CarriedList.Row row) {
            return new SourceValues.Origin(
                    id, row.source(), row.values(), isInitial(row), SourceValues.State.FOLLOWING);
        }

        private List<SourceValues.Origin> origins(boolean all) {
            return rows.stream()
                    .filter(it -> all || isInitial(it))
                    .map(it -> origin(RowIds.of(it.values()), it))
                    .toList();
        }
    }

    public boolean isEmpty() {
        return lists.isEmpty() && values.isEmpty();
    }

    public FormSources having(SourceValues other) {
        return new FormSources(lists, values, other, title);
    }

    /** The sources of a form that is prefilled from them now. */
    public FormSources justTaken() {
        return taken(false);
    }

    /** The sources of answers that are taken to agree with them, whichever of their rows were ticked. */
    public FormSources inAgreement() {
        return taken(true);
    }

    private FormSources taken(boolean all) {
        Map<String, List<SourceValues.Origin>> origins = new HashMap<>();
        lists.forEach((path, rows) -> origins.put(path, rows.origins(all)));
        return having(new SourceValues(origins, values, Set.of()));
    }
}
