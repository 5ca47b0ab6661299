package org.hito.results.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.hito.platform.MessageBundles;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Remark;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoubtfulValuesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            empresas   | 80%            | OTHER_UNIT
            empresas   | $ 80           | OTHER_UNIT
            porcentaje | 80%            |
            USD        | $ 80           |
            USD        | 7,5            | SPLIT_NUMBER
            USD        | 1,250.5,Censo  | SPLIT_NUMBER
            USD        | "7,5",Censo    |
            """)
    void warnsOfAValueThatMayMeanSomethingElse(String unit, String cells, String warning) {
        MeasurementSchema schema =
                new MeasurementSchema(MessageBundles.of("i18n/results"), List.of(TestIndicators.of("Ventas", unit)));
        String text =
                "Indicador,Fecha,Valor,Fuente\nVentas,2024,8,Censo\nVentas,2025," + cells + "\nDescargado de un portal";

        Mapping mapping = Mapping.of(
                schema, List.of(new SheetReader().open("a.csv", text.getBytes(StandardCharsets.UTF_8))), Answers.NONE);
        ParsedMeasurementSheet table = schema.read(mapping.sheet());

        assertThat(table.values()).hasSize(2);
        assertThat(table.remarks())
                .map(Remark::code)
                .isEqualTo(Stream.ofNullable(warning).toList());
    }
}
