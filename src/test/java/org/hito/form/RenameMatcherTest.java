package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.form.RenameMatcher.Row;
import org.junit.jupiter.api.Test;

class RenameMatcherTest {

    private static final Row KEPT = row("Banks", "support");

    @Test
    void aRowThatKeepsItsPlaceAndMostCellsWasRenamed() {
        assertThat(RenameMatcher.match(
                        List.of(row("Farms", "input", "low", "12"), row("Mills", "core"), KEPT),
                        List.of(row("Growers", "input", "low", "14"), row("Roasters", "core"), KEPT)))
                .isEqualTo(Map.of("Farms", "Growers", "Mills", "Roasters"));
    }

    @Test
    void aMovedRowIsKnownByItsReferences() {
        Set<String> references = Set.of("to Banks", "from Banks");

        assertThat(RenameMatcher.match(
                        List.of(new Row("Farms", Set.of("input"), references), KEPT),
                        List.of(row("Labs", "input"), KEPT, new Row("Growers", Set.of("input"), references))))
                .isEqualTo(Map.of("Farms", "Growers"));
    }

    @Test
    void aRemovalAndAnAdditionAreNoRename() {
        assertThat(RenameMatcher.match(List.of(row("Farms", "input"), KEPT), List.of(KEPT, row("Labs", "input"))))
                .isEmpty();
        assertThat(RenameMatcher.match(List.of(row("Farms", "input"), KEPT), List.of(row("Labs", "support"), KEPT)))
                .isEmpty();
    }

    @Test
    void aNameThatTwoRowsShareIsNoRename() {
        assertThat(RenameMatcher.match(List.of(row("Fair", "1"), row("Fair", "2")), List.of(row("Show", "1"))))
                .isEmpty();
    }

    private static Row row(String name, String... cells) {
        return new Row(name, Set.of(cells), Set.of());
    }
}
