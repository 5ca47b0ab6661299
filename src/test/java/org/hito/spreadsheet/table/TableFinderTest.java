package org.hito.spreadsheet.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.file.SheetReader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests separating a sheet's headings and data from its titles, totals and notes. In the test tables, a tilde separates
 * rows.
 */
class TableFinderTest {

    private static final Set<String> WORDS = Set.of("Nombre", "Municipio", "Correo", "Indicador", "Valor", "Empresa");
    private static final ToIntFunction<List<String>> KNOWN =
            row -> (int) row.stream().distinct().filter(WORDS::contains).count();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Indicador;2024;;2025pr;~;I;II;I;II~A;1;2;3;4         | Indicador;2024 I;2024 II;2025pr I;2025pr II
            Cuentas~;2024;;2025~Indicador;Nov;Dic;Ene~A;1;2;3    | Indicador;2024 Nov;2024 Dic;2025 Ene
            Indicador;2024;2025;~;4;1;2~A;1;2;3                  | Indicador;2024 4;2025 1;2025 2
            Indicador;2024;2024~Indicador;T1;T2~A;1;2            | Indicador;2024 T1;2024 T2
            Indicador;2024;;2025;~;Meta;Real;Meta;Real~A;1;2;3;4 | Indicador;2024 Meta;2024 Real;2025 Meta;2025 Real
            Indicador;PIB;;~;2024;;2025~;I;II;I~A;1;2;3          | Indicador;PIB 2024 I;PIB 2024 II;PIB 2025 I
            Indicador;PIB;~;2024;~;I;II~A;1;2                    | Indicador;PIB 2024 I;PIB 2024 II
            Indicador;2024;~;Trimestre;~;I;II~A;1;2              | Indicador;2024 Trimestre I;2024 Trimestre II
            Indicador;;2024;;2025~;I;II;I;II~A;1;2;3;4           | Indicador;I;2024 II;I;2025 II
            Indicador;2024;;~;I;II;I~A;1;2;3                     | Indicador;2024 I;2024 II;I
            Nombre;Contacto;~;Correo;Municipio~A;a@b.co;Urrao    | Nombre;Correo;Municipio
            Corte:;junio~Nombre;Municipio~A;Urrao                | Nombre;Municipio
            Nombre;Tipo~A;Empresa;nota                           | Nombre;Tipo;
            Indicador;2023;2024~A;2010;2020;nota                 | Indicador;2023;2024;
            Cuentas~;2023;2024~A;1;2                             | ;2023;2024
            Nombre;2023;2024~A;sí;no                             | Nombre;2023;2024
            """)
    void joinsHeadingRowsAndKeepsTheFirstDataRow(String table, String header) {
        Sheet sheet = read(table, null);

        assertThat(String.join(";", sheet.header())).isEqualTo(header);
        assertThat(sheet.lines()).extracting(Sheet.Line::words).containsExactly("A");
        assertThat(read(table, sheet.headingRow())).isEqualTo(sheet);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ~Fuente: DANE~pr preliminar~Sujeto a cambios | FOOTNOTE FOOTNOTE FOOTNOTE
            Total: 1~* Cifras provisionales              | TOTAL FOOTNOTE
            Fuente:;DANE                                 | FOOTNOTE
            ~Los datos provienen del registro mercantil. | FOOTNOTE
            Nombre;Municipio                             | REPEATED_HEADING
            ~Municipio;Nombre~Urrao;B                    | OTHER_TABLE
            """)
    void namesTheRowsThatAreNotData(String end, String kinds) {
        Sheet sheet = read("Nombre;Municipio~A;Urrao~" + end, null);

        assertThat(sheet.lines()).hasSize(1);
        assertThat(sheet.left()).extracting(it -> it.kind().name()).containsExactly(kinds.split(" "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Fuente Clara",
                "~Notas y Acordes",
                "Total Gas;Urrao",
                "Suma;901.777.001-0;Empresa",
                "Total 360;;Empresa",
                "Nota: nuevas~Mieles",
                "~Asociación de productores de panela del norte S.A.S."
            })
    void keepsARealLastRow(String end) {
        assertThat(read("Nombre;Municipio~A;Urrao~" + end, null).lines()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Indicador", ""})
    void doesNotReadASecondBlockOfYearsUnderTheFirst(String corner) {
        String table = corner + ";2022;2023~A;1;2~~" + corner + ";2024;2025~A;3;4";

        assertThat(read(table, null).lines()).extracting(Sheet.Line::number).containsExactly(2);
        assertThat(read(table, 4).lines()).extracting(Sheet.Line::number).containsExactly(5);
    }

    @Test
    void headingsAreRepeatedOnlyIfAllTheirRowsAre() {
        String start = "Indicador;2024~;I;II~A;1;2~Indicador;2024~";

        assertThat(read(start + ";I;II~B;3;4", null).lines()).hasSize(2);
        assertThat(read(start + ";III;IV~A;3;4", null).left())
                .containsExactly(new IgnoredPart(IgnoredPart.Kind.OTHER_TABLE, 4, "Indicador"));
    }

    @Test
    void theHeadingRowMayBeAbsentButNotEmpty() {
        assertThat(read("A;1~B;2", 0).lines()).hasSize(2);
        assertThatThrownBy(() -> read("A;1~~B;2", 2)).isInstanceOf(BadInput.class);
    }

    @Test
    void rejectsTooManyColumnsInsteadOfCuttingThem() {
        assertThat(read("a;".repeat(Sheet.MAX_COLUMNS), null).header()).hasSize(Sheet.MAX_COLUMNS);
        assertThatThrownBy(() -> read("a;".repeat(Sheet.MAX_COLUMNS + 1), null)).isInstanceOf(TooLarge.class);
    }

    private static Sheet read(String table, @Nullable Integer headingRow) {
        return new SheetReader().paste(table.replace('~', '\n')).sheet(KNOWN, null, headingRow);
    }
}
