package org.hito.assurance.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.assurance.analysis.VersionChange.Kind;
import org.hito.workflow.engine.Decisions.Rule;
import org.junit.jupiter.api.Test;

class DecisionTableChangesTest {

    private static final Rule ENOUGH = new Rule("enough", Map.of("Firms", ">= 3", "Met", "true"));
    private static final Rule FEW = new Rule("few", Map.of("Firms", "< 3"));
    private static final Rule NONE = new Rule("none", Map.of("Firms", "0"));

    @Test
    void changedRowReportsOnlyItsChangedCells() {
        assertThat(between(
                        List.of(ENOUGH, FEW), List.of(new Rule("enough", Map.of("Firms", ">= 5", "Met", "true")), FEW)))
                .containsExactly(new VersionChange(Kind.CHANGED, "enough", "row 1", "Firms: >= 3", "Firms: >= 5"));
    }

    @Test
    void addedOrRemovedRowDoesNotMarkOtherRowsAsMoved() {
        assertThat(between(List.of(ENOUGH, FEW), List.of(NONE, ENOUGH)))
                .containsExactly(
                        new VersionChange(Kind.ADDED, "none", "row 1", null, "Firms: 0"),
                        new VersionChange(Kind.REMOVED, "few", "row 2", "Firms: < 3", null));
    }

    @Test
    void reorderedRowsAreReportedAsMoved() {
        assertThat(between(List.of(NONE, FEW), List.of(FEW, NONE)))
                .containsExactly(
                        new VersionChange(Kind.MOVED, "few", "row 1", "row 2", null),
                        new VersionChange(Kind.MOVED, "none", "row 2", null, "row 1"));
    }

    private static List<VersionChange> between(List<Rule> before, List<Rule> after) {
        return DecisionTableChanges.between(before, after, it -> "row " + it);
    }
}
