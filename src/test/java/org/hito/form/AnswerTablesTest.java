package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.print.Block;
import org.junit.jupiter.api.Test;

/** Checks which answers of a list stand side by side, and that none is lost. */
class AnswerTablesTest {

    private static FormValue table(List<String> columns, List<List<String>> rows) {
        List<List<FormValue>> cells = rows.stream()
                .map(row -> row.stream().map(it -> FormValue.of("", "", it)).toList())
                .toList();
        return new FormValue("list", "List", FormValue.Kind.TABLE, "", List.of(), List.of(), columns, cells, List.of());
    }

    @Test
    void shortValuesAreColumnsAndLongTextsAreDetails() {
        String why = "Compra casi todo el café de la región. ".repeat(5);

        Block.Table table = AnswerTables.of(table(
                List.of("Empresa", "Por qué", "Tamaño"),
                List.of(List.of("Cooperativa del Sur", why, "Grande"), List.of("Tostadora", "", "Micro"))));

        assertThat(table.columns()).extracting(Block.Column::heading).containsExactly("Empresa", "Tamaño");
        assertThat(table.rows())
                .containsExactly(
                        new Block.Row(
                                List.of("Cooperativa del Sur", "Grande"), List.of(new Block.Detail("Por qué:", why))),
                        new Block.Row(List.of("Tostadora", "Micro"), List.of()));
    }

    @Test
    void sevenShortColumnsStandSideBySide() {
        List<String> row = List.of("Cacao", "Alta", "Media", "Baja", "Sí", "2027", "Insumo");

        assertThat(AnswerTables.of(table(row, List.of(row))).columns()).hasSize(7);
    }

    @Test
    void anyListKeepsEveryAnswerAndFillsThePage() {
        Random random = new Random(1);
        for (int run = 0; run < 500; run++) {
            List<String> columns = texts(random, 1 + random.nextInt(16), 6);
            int words = 1 + random.nextInt(25);
            List<List<String>> rows = Stream.generate(() -> texts(random, columns.size(), words))
                    .limit(1 + random.nextInt(5))
                    .toList();

            Block.Table table = AnswerTables.of(table(columns, rows));

            assertThat(table.columns().stream().mapToInt(Block.Column::width).sum())
                    .isEqualTo(100);
            assertThat(table.columns()).isNotEmpty().allMatch(it -> it.width() >= 3);
            for (int row = 0; row < rows.size(); row++) {
                List<String> shown = new ArrayList<>(table.rows().get(row).cells());
                table.rows().get(row).details().forEach(it -> shown.add(it.text()));
                assertThat(shown).containsExactlyInAnyOrderElementsOf(rows.get(row));
            }
        }
    }

    private static List<String> texts(Random random, int count, int words) {
        return IntStream.range(0, count)
                .mapToObj(it -> ("a".repeat(1 + random.nextInt(14)) + " ").repeat(1 + random.nextInt(words)) + it)
                .toList();
    }
}
