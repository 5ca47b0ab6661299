package org.hito.workflow.list;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.form.CarriedList;
import org.hito.form.HtmlFormEncoder;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.form.RowRule;
import org.hito.platform.problem.BadInput;
import org.hito.workflow.paste.PastedRows;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Puts the rows that earlier forms offer into the rows of a page's list. */
record CarriedRows(CarriedList list, List<CarriedList.Row> offered) {

    /** Appends those with these ids that the list lacks, and returns their number. */
    int add(Set<String> ids, ArrayNode rows) {
        rows.forEach(it -> ids.remove(RowIds.of(it)));
        List<ObjectNode> added = offered.stream()
                .map(CarriedList.Row::values)
                .filter(it -> ids.remove(RowIds.of(it)))
                .toList();
        int total = HtmlFormEncoder.filled(list.list(), rows).size() + added.size();
        if (total > RowRule.MAX_ROWS) {
            throw new BadInput("problem.paste-rows", RowRule.MAX_ROWS, total);
        }
        rows.addAll(added);
        return added.size();
    }

    /** Lets a paste find a reworded row by the names that it has in earlier forms. */
    void addWordings(ArrayNode own) {
        if (list.name().filter(it -> !it.holdsOrganisation()).equals(RowNames.field(list.list()))) {
            List<ObjectNode> rows = RowIds.rows(own);
            list.match(rows, offered)
                    .forEach((row, source) -> offered.get(source)
                            .wordings()
                            .forEach(rows.get(row).withArrayProperty(PastedRows.OTHER_NAMES)::add));
        }
    }

    /** A pasted row with the name of exactly one offered row becomes that row, and takes the values that it lacks. */
    void completeNew(ArrayNode pasted) {
        List<ObjectNode> rows = RowIds.rows(pasted);
        Map<String, Long> namesakes =
                offered.stream().collect(Collectors.groupingBy(it -> name(it.values()), Collectors.counting()));
        list.match(rows, offered).forEach((row, source) -> {
            ObjectNode values = offered.get(source).values();
            if (RowIds.of(rows.get(row)).isEmpty() && namesakes.getOrDefault(name(values), 0L) == 1) {
                values.forEachEntry(rows.get(row)::putIfAbsent);
            }
        });
    }

    private String name(ObjectNode row) {
        return list.name()
                .map(it -> RowNames.normalised(it, row.path(it.key())))
                .orElse("");
    }
}
