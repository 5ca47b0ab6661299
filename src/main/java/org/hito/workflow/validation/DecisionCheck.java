package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.hito.workflow.validation.DmnTable.Column;
import org.hito.workflow.validation.DmnTable.Rule;
import org.hito.workflow.validation.ModelFault.Severity;
import org.jspecify.annotations.Nullable;

/** Checks a chamber's own decision table, or its replacement for one of Hito's. A replacement changes only the rules. */
final class DecisionCheck {

    private static final int MAX_RULES = 200;
    private static final int MAX_INPUTS = 20;
    private static final int MAX_CONSTANTS = 2_000;
    private static final Set<HitPolicy> SINGLE_RESULT = Set.of(HitPolicy.UNIQUE, HitPolicy.FIRST, HitPolicy.ANY);

    /** The other shipped tables treat "no matching rule" as "nothing to report". */
    private static final String NEEDS_A_RESULT = "indicator-reading";

    /** Inputs that a standard table gained after a release. Copies of the released table lack them, and stay valid. */
    private static final Set<String> OPTIONAL_INPUTS = Set.of("inRegion");

    private final String file;
    private final DmnTable table;
    private final @Nullable DmnTable shipped;
    private final List<ModelFault> faults;

    private DecisionCheck(String file, DmnTable table, @Nullable DmnTable shipped, List<ModelFault> faults) {
        this.file = file;
        this.table = table;
        this.shipped = shipped;
        this.faults = faults;
    }

    /** @param standard the table of the same name that comes with Hito, or null */
    static void check(String file, byte[] content, byte @Nullable [] standard, List<ModelFault> faults) {
        DmnTable table = DmnTable.read(content).orElse(null);
        if (table == null) {
            faults.add(ModelFault.error(file, "", "dmn-unreadable"));
            return;
        }
        String id = ModelFiles.id(file);
        if (!id.equals(table.decision().getId())) {
            faults.add(ModelFault.error(file, "", "dmn-id", id));
        }
        if (!Objects.toString(table.decision().getCamundaHistoryTimeToLiveString(), ModelParse.TIME_TO_LIVE)
                .matches("\\d{1,9}|P\\d{1,9}D")) {
            faults.add(ModelFault.error(file, id, "time-to-live"));
        }
        DmnAllowList.check(file, table, faults);
        new DecisionCheck(
                        file,
                        table,
                        standard == null ? null : DmnTable.read(standard).orElseThrow(),
                        faults)
                .check();
    }

    private void check() {
        if (!table.hasIds()) {
            faults.add(ModelFault.error(file, "", "dmn-unreadable"));
        }
        if (table.rules().isEmpty()
                || table.rules().size() > MAX_RULES
                || table.inputs().size() > MAX_INPUTS) {
            reportSize();
        } else if (shipped == null ? checkOwnColumns() : checkReplacement(shipped)) {
            IntStream.range(0, table.outputs().size()).forEach(this::checkOutputCells);
            checkRules();
        }
    }

    private boolean checkOwnColumns() {
        if (!SINGLE_RESULT.contains(table.hitPolicy())) {
            report("", "dmn-hit-policy", "UNIQUE, FIRST, ANY");
        }
        if (table.outputs().size() != 1 || table.outputs().get(0).kind() == Kind.DATE) {
            report("", "dmn-output");
        }
        table.inputs().stream()
                .filter(it -> !CustomVariables.NAME.matcher(it.name()).matches())
                .forEach(it -> report(it.id(), "dmn-input", it.name()));
        List<Column> untyped = table.columns()
                .filter(it -> !DmnTable.TYPES.containsKey(it.type()))
                .toList();
        untyped.forEach(it -> report(it.id(), "dmn-type", it.name()));
        return untyped.isEmpty();
    }

    private boolean checkReplacement(DmnTable original) {
        List<Column> inputs = expectedInputs(original);
        List<Column> expected =
                Stream.concat(inputs.stream(), original.outputs().stream()).toList();
        List<String> columns = expected.stream().map(Column::signature).toList();
        if (table.inputs().size() != inputs.size()
                || !table.columns()
                        .map(Column::name)
                        .toList()
                        .equals(expected.stream().map(Column::name).toList())) {
            faults.add(ModelFault.error(file, "", "dmn-columns", String.join(", ", columns)));
            return false;
        }
        Set<String> missing = textResults(original);
        missing.removeAll(textResults(table));
        if (!missing.isEmpty()) {
            faults.add(ModelFault.error(file, "", "dmn-results", String.join(", ", missing)));
        }
        if (table.hitPolicy() != original.hitPolicy()) {
            report("", "dmn-hit-policy", original.hitPolicy().name());
        }
        boolean sameTypes = table.columns().map(Column::signature).toList().equals(columns);
        if (!sameTypes) {
            report("", "dmn-columns", String.join(", ", columns));
        }
        return sameTypes;
    }

    private List<Column> expectedInputs(DmnTable original) {
        Set<String> present = table.inputs().stream().map(Column::name).collect(Collectors.toSet());
        return original.inputs().stream()
                .filter(it -> present.contains(it.name()) || !OPTIONAL_INPUTS.contains(it.name()))
                .toList();
    }

    private static Set<String> textResults(DmnTable table) {
        return table.rules().stream()
                .flatMap(it -> it.outputs().stream())
                .filter(it -> it.startsWith("\""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void checkOutputCells(int index) {
        Column column = table.outputs().get(index);
        Set<String> known = new TreeSet<>();
        if (shipped != null) {
            shipped.rules().forEach(it -> known.add(it.outputs().get(index)));
            shipped.outputs().get(index).predefined().forEach(it -> known.add("\"" + it + "\""));
        }
        for (Rule rule : table.rules()) {
            String cell = rule.outputs().get(index);
            if (known.contains(cell)) {
                continue;
            }
            if (!column.accepts(cell)) {
                report(rule.id(), "dmn-result-cell", number(rule), cell, column.signature());
            } else if (shipped != null && column.kind() == Kind.TEXT) {
                report(rule.id(), "dmn-value", number(rule), cell, String.join(", ", known));
            }
        }
    }

    private void checkRules() {
        List<Column> columns = shipped == null ? table.inputs() : expectedInputs(shipped);
        List<List<FeelCell>> cells = IntStream.range(0, columns.size())
                .mapToObj(it -> inputCells(columns.get(it), it))
                .toList();
        if (cells.stream()
                        .flatMap(List::stream)
                        .mapToInt(it -> it.constants().size())
                        .sum()
                > MAX_CONSTANTS) {
            reportSize();
        } else if (cells.stream().allMatch(it -> it.size() == table.rules().size())) {
            checkCoverage(new RuleCoverage(table.rules().size(), columns, cells, shipped == null));
            IntStream.range(0, columns.size()).forEach(it -> checkRanges(columns.get(it), cells.get(it)));
        }
    }

    /** An amount that no rule covers gives no result, and so opens no review. A single rule is a plain yes-or-no test. */
    private void checkRanges(Column column, List<FeelCell> cells) {
        if (shipped == null && column.kind() == Kind.NUMBER && cells.size() > 1) {
            RuleCoverage.firstUnmatched(cells)
                    .ifPresent(it -> faults.add(
                            ModelFault.notice(file, column.id(), "dmn-unmatched", it.toPlainString(), column.name())));
        }
    }

    /** Reports the invalid cells of a column, and returns the valid ones. */
    private List<FeelCell> inputCells(Column column, int index) {
        List<FeelCell> cells = new ArrayList<>();
        List<Object> possible = shipped == null ? List.of() : column.predefined();
        for (Rule rule : table.rules()) {
            String text = rule.inputs().get(index);
            FeelCell cell = FeelCell.parse(text, column.kind()).orElse(null);
            if (cell == null) {
                report(rule.id(), "dmn-cell." + column.kind(), number(rule), text, column.name());
            } else if (!possible.isEmpty() && !possible.containsAll(cell.constants())) {
                report(rule.id(), "dmn-value", number(rule), text, column.values());
            } else {
                cells.add(cell);
            }
        }
        return cells;
    }

    private void checkCoverage(RuleCoverage coverage) {
        if (shipped != null && NEEDS_A_RESULT.equals(shipped.decision().getId()) && coverage.hasGap()) {
            report("", "dmn-gap");
        }
        if (shipped == null && table.hitPolicy() == HitPolicy.FIRST) {
            table.rules()
                    .forEach(rule -> coverage.covering(number(rule) - 1)
                            .findFirst()
                            .ifPresent(it -> faults.add(
                                    ModelFault.notice(file, rule.id(), "dmn-shadowed", number(rule), it + 1))));
        }
        boolean unique = table.hitPolicy() == HitPolicy.UNIQUE;
        if (unique || table.hitPolicy() == HitPolicy.ANY) {
            for (Rule rule : table.rules()) {
                coverage.overlapping(number(rule) - 1)
                        .mapToObj(table.rules()::get)
                        .filter(other -> unique || !other.outputs().equals(rule.outputs()))
                        .findFirst()
                        .ifPresent(other -> report(rule.id(), "dmn-overlap", number(rule), number(other)));
            }
        }
    }

    private int number(Rule rule) {
        return table.rules().indexOf(rule) + 1;
    }

    private void reportSize() {
        report("", "dmn-size", MAX_RULES, MAX_INPUTS, MAX_CONSTANTS);
    }

    /** Earlier releases ran replacements without these checks, so a folder with such a replacement must still start. */
    private void report(String element, String key, Object... arguments) {
        faults.add(new ModelFault(
                file, element, shipped == null ? Severity.ERROR : Severity.WARNING, key, List.of(arguments)));
    }
}
