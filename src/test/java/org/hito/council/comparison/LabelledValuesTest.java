package org.hito.council.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LabelledValuesTest {

    private final LabelledValues before = new LabelledValues();
    private final LabelledValues after = new LabelledValues();

    @Test
    void anInsertedRowDoesNotChangeTheRowsAfterIt() {
        before.addRow("Plan", "Fair", "Ana", "10");
        before.addRow("Plan", "Study", "Luis", "20");
        after.addRow("Plan", "Course", "Eva", "5");
        after.addRow("Plan", "Fair", "Ana", "10");
        after.addRow("Plan", "Study", "Luis", "25");

        assertThat(after.changesSince(before))
                .containsExactly(
                        new ValueDifference("Plan › Course", "", "Course\nEva\n5"),
                        new ValueDifference("Plan › Study", "20", "25"));
    }

    @Test
    void reportsTheRemovalOfARowWithARepeatedName() {
        before.addRow("Pledges", "Chamber", "10");
        before.addRow("Pledges", "Chamber", "10");
        after.addRow("Pledges", "Chamber", "10");

        assertThat(after.changesSince(before))
                .containsExactly(new ValueDifference("Pledges › Chamber (2)", "Chamber\n10", ""));
    }

    @Test
    void flagsAChangedAmountButNotARewordingAroundOne() {
        before.addRow("Pledges", "Chamber", "92.000.000 COP", "Signed");
        after.addRow("Pledges", "Chamber", "46.000.000 COP", "Offered");
        before.add("Summary", "It costs 5.000 pesos.");
        after.add("Summary", "It needs 5.000 pesos.");

        assertThat(after.figuresChangedSince(before))
                .containsExactly(new ValueDifference("Pledges › Chamber", "92.000.000 COP", "46.000.000 COP"));
    }
}
