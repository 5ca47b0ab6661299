package org.hito.assurance.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.hito.assurance.analysis.VersionChange.Kind;
import org.hito.workflow.engine.Decisions.Rule;

/**
 * Compares the rows of two versions of a decision table. A row has moved if its predecessor changed, counting only rows that
 * both versions have.
 */
final class DecisionTableChanges {

    private DecisionTableChanges() {}

    /** @param named returns a row's name, given its number */
    static List<VersionChange> between(List<Rule> before, List<Rule> after, IntFunction<String> named) {
        List<String> old = before.stream().map(Rule::id).toList();
        List<String> now = after.stream().map(Rule::id).toList();
        List<VersionChange> changes = new ArrayList<>();
        for (Rule rule : after) {
            String name = named.apply(now.indexOf(rule.id()) + 1);
            if (!old.contains(rule.id())) {
                changes.add(
                        new VersionChange(Kind.ADDED, rule.id(), name, null, differingCells(rule.cells(), Map.of())));
                continue;
            }
            Map<String, String> then = before.get(old.indexOf(rule.id())).cells();
            if (!then.equals(rule.cells())) {
                changes.add(new VersionChange(
                        Kind.CHANGED,
                        rule.id(),
                        name,
                        differingCells(then, rule.cells()),
                        differingCells(rule.cells(), then)));
            }
            String followed = predecessor(rule.id(), old, now);
            String follows = predecessor(rule.id(), now, old);
            if (!followed.equals(follows)) {
                changes.add(new VersionChange(
                        Kind.MOVED,
                        rule.id(),
                        name,
                        followed.isEmpty() ? null : named.apply(now.indexOf(followed) + 1),
                        follows.isEmpty() ? null : named.apply(now.indexOf(follows) + 1)));
            }
        }
        before.stream()
                .filter(it -> !now.contains(it.id()))
                .forEach(it -> changes.add(new VersionChange(
                        Kind.REMOVED,
                        it.id(),
                        named.apply(old.indexOf(it.id()) + 1),
                        differingCells(it.cells(), Map.of()),
                        null)));
        return changes;
    }

    /** The nearest preceding row that the other version also has, or an empty string. */
    private static String predecessor(String row, List<String> rows, List<String> other) {
        return rows.subList(0, rows.indexOf(row)).stream()
                .filter(other::contains)
                .reduce("", (earlier, later) -> later);
    }

    /** Formats the cells that differ from those of the other row. */
    private static String differingCells(Map<String, String> cells, Map<String, String> other) {
        return cells.entrySet().stream()
                .filter(it -> !Objects.equals(it.getValue(), other.get(it.getKey())))
                .map(it -> it.getKey() + ": " + it.getValue())
                .collect(Collectors.joining("; "));
    }
}
