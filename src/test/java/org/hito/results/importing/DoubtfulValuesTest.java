package org.hito.results.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.i18n.MessageBundles;
import org.hito.results.indicator.Indicator;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.value.Reading;
import org.hito.spreadsheet.value.ValueError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.MessageSource;

/** A value that may mean something else waits for an answer, and that answer gives the right value. */
class DoubtfulValuesTest {

    private static final MessageSource TEXTS = MessageBundles.of("i18n/results");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            empresas        | Valor                | 80%        |                 | unit.C:AS_WRITTEN  | 80
            empresas        | Valor                | $ 80       |                 | unit.C:LEAVE_OUT   |
            kg              | Valor                | 80         | toneladas       | unit.C:LEAVE_OUT   |
            kg              | Valor (toneladas)    | 80         |                 | unit.C:LEAVE_OUT   |
            empresas        | Valor                | 80         | Número          | unit.C:AS_WRITTEN  | 80
            USD             | Valor (millones)     | 4,8125     |                 | scale.C:MILLIONS   | 4812500
            USD             | Valor (millones)     | 4,8        | USD             | scale.C:MILLIONS   | 4800000
            USD             | Valor (millones)     | 4800000    |                 | scale.C:AS_WRITTEN | 4800000
            USD             | Valor                | 48         | miles de USD    | scale.C:THOUSANDS  | 48000
            millones de COP | Valor (miles)        | 4800       |                 | scale.C:THOUSANDS  | 4.8
            millones de COP | Valor                | 4800000    | pesos           | scale.C:CONVERT    | 4.8
            %               | Valor                | 6.164      |                 | decimal.C:POINT    | 6.16
            """)
    void aDoubtIsAskedAbout(String unit, String heading, String cell, String written, String answer, String value) {
        Mapping open = map(unit, table(heading, cell, written));
        String[] pair = answer.split(":");

        Mapping answered = open.with(Answers.NONE.with(pair[0], pair[1]));

        assertThat(open.sheet().openQuestions(2)).map(Question::key).containsExactly(pair[0]);
        assertThat(answered.openQuestions()).isEmpty();
        assertThat(amounts(answered))
                .map(it -> it.value().toPlainString())
                .isEqualTo(Stream.ofNullable(value).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            porcentaje               | Valor                      | 80%          |                 | 80
            USD                      | Valor                      | $ 80         | dólares         | 80
            USD                      | Valor (USD)                | 4,8 millones |                 | 4800000
            millones de COP          | Valor (millones de pesos)  | 4,8          |                 | 4.8
            casos por mil habitantes | Valor (por mil habitantes) | 4,8          |                 | 4.8
            """)
    void theIndicatorsOwnUnitRaisesNoQuestion(String unit, String heading, String cell, String written, String value) {
        Mapping mapping = map(unit, table(heading, cell, written));

        assertThat(mapping.openQuestions()).isEmpty();
        assertThat(amounts(mapping)).map(it -> it.value().toPlainString()).containsExactly(value);
    }

    @ParameterizedTest
    @CsvSource({"Valor, COP", "Valor, MXN", "Valor (pesos),", "Valor (millones de pesos),", "Valor COP (miles),"})
    void anotherCurrencyIsAnError(String heading, String written) {
        assertThat(amounts(map("USD", table(heading, "48", written))))
                .map(Reading::error)
                .containsExactly(ValueError.OTHER_CURRENCY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fecha | 05/03/2026                       | false
            Fecha | 5/03/2026                        | false
            Fecha | 01/03/2026 01/04/2026 01/05/2026 | false
            Date  | 05/03/2026                       | true
            Fecha | 5/3/2026                         | true
            Fecha | 03/01/2026 04/01/2026 05/01/2026 | true
            Fecha | 03/02/2026 03/05/2026 03/09/2026 | true
            """)
    void theOrderOfDatesIsAskedOnlyIfSomethingPointsToAForeignNotation(String heading, String days, boolean asked) {
        String rows =
                Stream.of(days.split(" ")).map(it -> "\nVentas;" + it + ";8").collect(Collectors.joining());

        assertThat(map("USD", "Indicador;" + heading + ";Valor" + rows).settled())
                .isNotEqualTo(asked);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7,5           | splitNumbers
            1,250.5,Censo | splitNumbers
            "7,5",Censo   |
            """)
    void aNumberThatACommaMayHaveSplitIsAskedAbout(String cells, String key) {
        Mapping mapping = map(
                "USD",
                "Indicador,Fecha,Valor,Fuente\nVentas,2024,8,Censo\nVentas,2025," + cells
                        + "\nDescargado de un portal");

        assertThat(mapping.sheet().openQuestions(2)).isEmpty();
        assertThat(mapping.sheet().openQuestions(3))
                .map(Question::key)
                .isEqualTo(Stream.ofNullable(key).toList());
    }

    @Test
    void theTextOfAnAnsweredFileRaisesNoQuestionAgain() {
        Mapping file = map("USD", "Indicador;Fecha;Valor (millones);Fuente\nVentas;2025;4,8;2024")
                .with(new Answers(Map.of("scale.C", "MILLIONS", "splitNumbers", "ENTRY")));

        Mapping text = map("USD", new MeasurementText(file, TEXTS).of(values(file)));

        assertThat(text.openQuestions()).isEmpty();
        assertThat(amounts(text)).map(it -> it.value().toPlainString()).containsExactly("4800000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Indicador;Fecha;Valor (Mill US$) / Ventas;2025;4,8                | scale.C:MILLIONS  | 4800000
            Indicador;Fecha;Valor (mill.) / Ventas;2025;4,8                   | scale.C:MILLIONS  | 4800000
            Indicador;Fecha;Valor (M) / Ventas;2025;4,8                       | scale.C:MILLIONS  | 4800000
            Indicador;Fecha;Valor (k) / Ventas;2025;4,8                       | scale.C:THOUSANDS | 4800
            Indicador;Fecha;Valor (000) / Ventas;2025;4,8                     | scale.C:THOUSANDS | 4800
            Indicador;Fecha;Valor (x1000) / Ventas;2025;4,8                   | scale.C:THOUSANDS | 4800
            Indicador;Fecha;Valor (USD '000) / Ventas;2025;4,8                | scale.C:THOUSANDS | 4800
            Indicador;Fecha;Valor en toneladas / Ventas;2025;4,8              | unit.C:AS_WRITTEN | 4.8
            Indicador;Fecha;Valor;Escala / Ventas;2025;4,8;millones           | scale.C:MILLIONS  | 4800000
            Indicador;Fecha;Valor;Escala / Ventas;2025;4,8;1000               | scale.C:THOUSANDS | 4800
            Indicador;Fecha;Valor;Unidad;Moneda / Ventas;2025;4,8;USD;COP     | unit.C:AS_WRITTEN | 4.8
            Indicador;Fecha;Valor / Ventas (millones);2025;4,8                | scale.C:MILLIONS  | 4800000
            Informe;Cifras en miles; / Indicador;Fecha;Valor / Ventas;2025;48 | scale.C:THOUSANDS | 48000
            """)
    void aScaleOrUnitIsAskedAboutWhereverItIsStated(String file, String answer, String value) {
        Mapping open = mapToTheIndicator(file);
        String[] pair = answer.split(":");

        assertThat(open.openQuestions()).map(Question::key).containsExactly(pair[0]);
        assertThat(amounts(open.with(Answers.NONE.with(pair[0], pair[1]))))
                .map(it -> it.value().toPlainString())
                .containsExactly(value);
    }

    @ParameterizedTest
    @CsvSource({
        "Indicador;Fecha;Valor;Moneda / Ventas;2025;48;COP",
        "Indicador;Fecha;Valor / Ventas (COP);2025;48",
        "Indicador;Fecha;Valor (MXN) / Ventas;2025;48",
        "Indicador;Fecha;Valor (COP);Unidad / Ventas;2025;48;miles",
        "Moneda: COP / Indicador;Fecha;Valor / Ventas;2025;48",
        "Indicador;Fecha;Valor / Ventas;2025;48 / Cifras en pesos"
    })
    void anotherCurrencyIsAnErrorWhereverItIsStated(String file) {
        assertThat(amounts(mapToTheIndicator(file))).map(Reading::error).containsExactly(ValueError.OTHER_CURRENCY);
    }

    @Test
    void aFootnoteInAnotherCurrencyIsAskedAbout() {
        Mapping open = mapToTheIndicator("Indicador;Fecha;Valor / Ventas;2025;48 / Nota: la meta en pesos se revisa");
        Mapping denied = open.with(Answers.NONE.with("currency", "NONE"));

        assertThat(open.openQuestions()).map(Question::key).containsExactly("currency");
        assertThat(denied.openQuestions()).isEmpty();
        assertThat(amounts(denied)).map(it -> it.value().toPlainString()).containsExactly("48");
        assertThat(amounts(open.with(Answers.NONE.with("currency", "COP"))))
                .map(Reading::error)
                .containsExactly(ValueError.OTHER_CURRENCY);
    }

    @Test
    void aCurrencyThatDividesASeriesStillCounts() {
        Mapping mapping = mapToTheIndicator("Indicador;Fecha;Valor;Moneda / Ventas;2025;48;COP / Ventas;2025;12;USD");

        assertThat(amounts(mapping.with(Answers.NONE.with("group", "COP"))))
                .map(Reading::error)
                .containsExactly(ValueError.OTHER_CURRENCY);
    }

    private static Mapping mapToTheIndicator(String file) {
        Indicator sales = TestIndicators.of("Ventas", "USD");
        return Mapping.of(
                new MeasurementSchema(TEXTS, List.of(sales)),
                List.of(new SheetReader()
                        .open("a.csv", file.replace(" / ", "\n").getBytes(StandardCharsets.UTF_8))),
                Answers.NONE.with("indicator", sales.id().toString()));
    }

    private static String table(String heading, String cell, String unit) {
        return "Indicador;Fecha;%s;Unidad\nVentas;2025;%s;%s".formatted(heading, cell, Objects.toString(unit, ""));
    }

    private static Mapping map(String unit, String text) {
        return Mapping.of(
                new MeasurementSchema(TEXTS, List.of(TestIndicators.of("Ventas", unit))),
                List.of(new SheetReader().open("a.csv", text.getBytes(StandardCharsets.UTF_8))),
                Answers.NONE);
    }

    private static List<SheetValue> values(Mapping mapping) {
        return ((MeasurementSchema) mapping.schema()).read(mapping.sheet()).values();
    }

    private static Stream<Reading<BigDecimal>> amounts(Mapping mapping) {
        return values(mapping).stream().map(SheetValue::amount);
    }
}
