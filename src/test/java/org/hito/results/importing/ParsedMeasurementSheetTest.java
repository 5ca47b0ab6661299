package org.hito.results.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.i18n.MessageBundles;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.upload.ImportOptions;
import org.hito.spreadsheet.value.ValueError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.io.ClassPathResource;

/**
 * Tests that spreadsheets of measurements in many layouts are parsed to the right values, and that the text which the
 * preview generates from them parses to the same values.
 */
class ParsedMeasurementSheetTest {
    private static final MessageSource TEXTS = MessageBundles.of("i18n/results");

    private final SheetReader reader = new SheetReader();
    private final MeasurementSchema schema = new MeasurementSchema(
            TEXTS,
            List.of(
                    TestIndicators.of("Exportaciones", "USD"),
                    TestIndicators.of("Empleo formal en la cadena", "personas"),
                    TestIndicators.of("Ahorro en compras", "%"),
                    TestIndicators.of("Total de empresas", "firmas"),
                    TestIndicators.of("Ventas", "millones de pesos")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            three-decimals.csv | Aho 2026-09-30 6.16, Aho 2026-10-31 7.25, Aho 2026-11-30 0.13
            value-column-guessed-baseline.csv | Exp 2026-11-30 410, Emp 2026-11-30 31
            year-and-month-in-two-columns.csv | Exp 2025-01-31 100, Exp 2025-02-28 110, Exp 2025-03-31 120
            provisional-years.csv | Exp 2023-12-31 110, Exp 2024-12-31 120, Exp 2025-12-31 130
            month-first-dates.csv | Exp 2026-10-01 100, Exp 2026-11-02 110, Exp 2026-11-30 120
            date-system-1904-measurements.xlsx | Exp 2026-09-30 100, Exp 2026-10-31 110
            percent-formats.xlsx | Aho 2026-08-31 12.5, Aho 2026-09-29 14, Aho 2026-10-30 12.5
            period-as-yyyymm.xlsx | Exp 2026-09-30 100, Exp 2026-10-31 110
            more-than-two-decimals.csv | Exp 2026-03-31 118342.66, Exp 2026-06-30 120906.47
            one-indicator-own-date-heading.csv | Exp 2026-09-30 100, Exp 2026-10-31 110
            date-cell-with-time.xlsx | Exp 2026-11-07 5
            merged-indicator.xlsx | Exp 2023-12-31 100, Exp 2024-12-31 110, Exp 2025-12-31 120
            footnotes-measurements.csv | Exp 2024-12-31 100, Exp 2025-12-31 110
            inline-text-with-value.xlsx | Aho 2026-03-31 7
            workbook-part-renamed.xlsx | Aho 2026-03-31 7
            strict-ooxml.xlsx | Exp 2026-11-03 1234.5, Emp 2026-10-05 2480, Aho 2026-09-28 12.25
            """)
    void readsAFileWithoutAQuestion(String name, String expected) throws IOException {
        Mapping mapping = file(name);

        assertThat(values(mapping)).containsExactly(expected.split(", "));
        assertThat(mapping.settled()).isTrue();
    }

    /** A tilde separates the rows. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Ventas;2025;1,5 | Ven 2025-12-31 1.5
            Ventas;2024;2024 ~ Ventas;2025;2025 | Ven 2024-12-31 2024, Ven 2025-12-31 2025
            Ventas;2024;7;Censo ~ Total de empresas;2025;8 | Ven 2024-12-31 7, Tot 2025-12-31 8
            Ventas;ayer;mucho | Ven ? ?
            Ventas;2024;7 ~ Ventas;2025; | Ven 2024-12-31 7, Ven 2025-12-31 ?
            Qué;Cuándo;Cuánto ~ Ventas;2025;7 | Ven 2025-12-31 7
            N°;Código;Indicador;Fecha;Meta 2025;Logro;% avance ~ 1;77;Ventas;2025;10;7;70 | Ven 2025-12-31 7
            ;Indicador;Fecha;Toneladas ~ 1;Ventas;2024;7 ~ 2;Ventas;2025;8 | Ven 2024-12-31 7, Ven 2025-12-31 8
            Indicador;Línea base 2023;Meta 2025;Avance 2025 ~ Ventas;1;9;7 | Ven 2025-12-31 7
            Indicador;2024;;2025; ~ ;Meta;Real;Meta;Real ~ Ventas;9;7;10;8 | Ven 2024-12-31 7, Ven 2025-12-31 8
            Indicador;Año;Ene;Feb;Total ~ Ventas;2024;7;8;15 | Ven 2024-01-31 7, Ven 2024-02-29 8
            Indicador;Mes;2024;2025 ~ Ventas;Enero;7;8 | Ven 2024-01-31 7, Ven 2025-01-31 8
            Año;Mes;Ventas ~ 2024;Nov;7 ~ ;Dic;8 ~ 2025;Ene;9 | Ven 2024-11-30 7, Ven 2024-12-31 8, Ven 2025-01-31 9
            Año;Mes;Ventas ~ 2024;Nov;7 ~ 2024;;80 | Ven 2024-11-30 7, Ven ? 80
            Año;Ventas;Exporta ~ 2024;7;Sí | Ven 2024-12-31 7
            Indicador;Fecha;Número;Variación ~ Ventas;2025;45;15 | Ven 2025-12-31 45
            Indicador;Número;;Participación %; ~ ;2024;2025;2024;2025 ~ Ventas;40;45;12;15 | Ven 2024-12-31 40, Ven 2025-12-31 45
            Indicador;Valor;;Variación % ~ ;2023;2024;2025 ~ Ventas;20;30;15 | Ven 2023-12-31 20, Ven 2024-12-31 30
            Indicador;2024;; ~ ;Dic;Ene;Feb ~ Ventas;7;8;9 | Ven 2024-12-31 7, Ven ? 8, Ven ? 9
            Año;Trimestre;Ventas ~ 2024;IV;7 ~ ;I;8 ~ 2025;II;9 | Ven 2024-12-31 7, Ven ? 8, Ven 2025-06-30 9
            Año;Mes;Ventas ~ 2024;Feb;7 ~ ;Ene;8 ~ ;Dic;9 | Ven 2024-02-29 7, Ven 2024-01-31 8, Ven ? 9
            Indicador;Tipo;2024;2025 ~ Ventas;Programado;;12 ~ Ventas;Ejecutado;11; | Ven 2024-12-31 11
            Año;Semestre;Ventas ~ 2024;1;7 ~ 2024;2;8 | Ven 2024-06-30 7, Ven 2024-12-31 8
            Año;Cuatrimestre;Ventas ~ 2024;1;7 ~ 2024;II;8 | Ven 2024-04-30 7, Ven 2024-08-31 8
            Año;Bimestre;Ventas ~ 2024;1;7 ~ 2024;V;8 | Ven 2024-02-29 7, Ven 2024-10-31 8
            Bimestre;Ventas ~ 2024-1;7 ~ 2024-5;8 | Ven 2024-02-29 7, Ven 2024-10-31 8
            Periodo;Ventas ~ 2024-I;7 ~ 2024-VI;8 | Ven 2024-02-29 7, Ven 2024-12-31 8
            Periodo;Ventas ~ 2do cuatrimestre 2024;7 ~ Bimestre VI 2024;8 | Ven 2024-08-31 7, Ven 2024-12-31 8
            Serie;2024;; ~ ;IV;V;VI ~ Ventas;6;7;8 | Ven 2024-08-31 6, Ven 2024-10-31 7, Ven 2024-12-31 8
            Semana;Ventas ~ 2024-05;7 ~ 2024-06-30;8 | Ven ? 7, Ven 2024-06-30 8
            Año;Quincena;Ventas ~ 2024;5;7 | Ven ? 7
            Fecha;Periodo;Ventas ~ 15/09/2024;2024-09;7 | Ven 2024-09-15 7
            Indicador;Fecha;Presupuesto;Presupuesto ejecutado ~ Ventas;2025;9;7 | Ven 2025-12-31 7
            Indicador;Tipo;2025 ~ Ventas;Presupuesto;12 ~ Ventas;Real;11 | Ven 2025-12-31 11
            Año;Responsable;Ventas ~ 2023;Ana;6 ~ 2024;Ana;7 ~ 2025;Luis;8 | Ven 2023-12-31 6, Ven 2024-12-31 7, Ven 2025-12-31 8
            Fecha;Ventas ~ 2024;7 ~ Fecha;Ventas ~ 2025;8 | Ven 2024-12-31 7, Ven 2025-12-31 8
            Mercado ~ Indicador;2024;2025 ~ Ventas;7;.. ~ Gente ~ Indicador;2024;2025 ~ Exportaciones;..;8 | Ven 2024-12-31 7, Exp 2025-12-31 8
            Año;Mes;Día;Ventas ~ 2024;3;4;7 | Ven 2024-03-04 7
            Año;Fecha;Ventas ~ 2024;2024-03-04;7 | Ven 2024-03-04 7
            Año;Mes;Fecha de corte;Ventas ~ 2024;5;2025-01-15;7 ~ 2024;6;2025-01-15;8 | Ven 2024-05-31 7, Ven 2024-06-30 8
            Año(aaaa)-Mes(mm);Ventas ~ 202401;45000 ~ 202402;46000 | Ven 2024-01-31 45000, Ven 2024-02-29 46000
            Año;Ventas;Exportaciones ~ 2024;2010;2020 | Ven 2024-12-31 2010, Exp 2024-12-31 2020
            Año;Ventas;Ahorro en compras (%) ~ 2024;1.250,5;7.25 | Ven 2024-12-31 1250.5, Aho 2024-12-31 7.25
            Empresa;Ventas 2024;Exportaciones 2025 ~ Telares;7;8 | Ven 2024-12-31 7, Exp 2025-12-31 8
            ;2025;2024 ~ Ventas;8;7 | Ven 2025-12-31 8, Ven 2024-12-31 7
            Indicador;Fecha;Valor ~ Ventas;2024;7 ~ ;2025;8 | Ven 2024-12-31 7, Ven 2025-12-31 8
            Fecha;Ventas ~ 01/02/2024;7 ~ 01/30/2024;.. | Ven 2024-01-02 7
            Fecha;Ventas ~ 2023;1,5 ~ 2024;2,5 ~ 2025;3.5 | Ven 2023-12-31 1.5, Ven 2024-12-31 2.5, Ven 2025-12-31 ?
            Fecha;Ventas ~ 30/01/2024;7 ~ 31/01/2024;8 ~ 02/28/2024;9 | Ven 2024-01-30 7, Ven 2024-01-31 8, Ven ? 9
            """)
    void readsALayoutWithoutAQuestion(String rows, String expected) {
        Mapping mapping = text(rows.replace(" ~ ", "\n"));

        assertThat(values(mapping)).containsExactly(expected.split(", "));
        assertThat(mapping.settled()).isTrue();
    }

    @Test
    void readsQuartersUnderMergedYears() throws IOException {
        assertThat(values(file("merged-heading-quarters.xlsx"))).isEqualTo(quarters("Exp", 101));
        assertThat(values(file("dane-quarters-with-marks.xlsx")))
                .hasSize(16)
                .containsSequence(quarters("Exp", 101))
                .containsSequence(quarters("Emp", 11));
    }

    @Test
    void readsMoreThanAHundredPeriods() throws IOException {
        assertThat(values(file("more-than-100-columns.xlsx")))
                .hasSize(110)
                .startsWith("Exp 2017-01-28 1")
                .endsWith("Exp 2026-02-28 110");
    }

    @Test
    void readsPublishedPeriodsAndAsksAboutABareNumber() throws IOException {
        Mapping mapping = file("period-forms.csv");

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("periodKind.B");
        assertThat(values(answered(mapping, "periodKind", "SEMESTER")))
                .extracting(it -> it.split(" ", -1)[1])
                .containsExactly(
                        "2025-06-30",
                        "2023-01-31",
                        "2023-12-31",
                        "2024-12-31",
                        "2022-12-31",
                        "2021-12-31",
                        "2026-01-31",
                        "2026-02-15",
                        "2026-03-31",
                        "2025-12-31",
                        "2024-06-30",
                        "2022-03-31",
                        "2020-12-31",
                        "2021-09-30",
                        "2026-04-30",
                        "2019-01-01");
    }

    @Test
    void readsPublishedNumbersAndNamesErrors() throws IOException {
        Mapping mapping = file("number-forms.csv");
        ParsedMeasurementSheet table = schema.read(mapping.sheet());

        assertThat(values(mapping))
                .containsExactly(
                        "Exp 2026-11-01 -1250",
                        "Exp 2026-11-02 1200",
                        "Exp 2026-11-03 1500000",
                        "Exp 2026-11-04 1200000",
                        "Exp 2026-11-05 3.5",
                        "Exp 2026-11-07 ?");
        assertThat(table.values().get(5).amount().error()).isEqualTo(ValueError.SPREADSHEET_ERROR);
        assertThat(table.remarks()).extracting(it -> it.code() + it.rows()).containsExactly("NO_VALUE[7]");
    }

    @Test
    void doesNotReadAValueThatIsMergedAcrossPeriods() {
        String table = "<table><tr><td>Indicador<td>2023<td>2024<td>2025<tr><td>Ventas<td colspan=2>7<td>8</table>";
        Workbook workbook = reader.open("ventas.xls", table.getBytes(StandardCharsets.UTF_8));

        assertThat(values(Mapping.of(schema, List.of(workbook), Answers.NONE)))
                .containsExactly("Ven 2023-12-31 ?", "Ven 2024-12-31 ?", "Ven 2025-12-31 8");
    }

    @Test
    void asksWhichDepartmentOrCaptionToImport() {
        Mapping rows = text("Departamento;Año;Ventas\nAntioquia;2024;30\nMeta;2025;20");
        Mapping columns = text("Indicador;Bruto;;Neto;\n;2024;2025;2024;2025\nVentas;40;45;12;15");

        assertThat(rows.openQuestions()).extracting(Question::key).containsExactly("group");
        assertThat(values(answered(rows, "group", "Meta"))).containsExactly("Ven 2025-12-31 20");
        assertThat(values(answered(columns, "group", "Neto")))
                .containsExactly("Ven 2024-12-31 12", "Ven 2025-12-31 15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Miles de dólares FOB\nIndicador;2024;2025\nExportaciones;7;8", "Exportaciones;2024;80%"})
    void asksAboutAnotherUnitInATitleOrACell(String rows) {
        assertThat(text(rows).openQuestions())
                .extracting(Question::key)
                .singleElement()
                .isIn("scale.B", "unit.C");
    }

    @Test
    void rejectsAnUnclosedQuote() {
        assertThatThrownBy(() -> file("unclosed-quote-measurements.csv"))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.messageKey()).contains("quote"));
    }

    @Test
    void namesFootnotesAndUnusedColumns() throws IOException {
        assertThat(file("footnotes-measurements.csv").remarks())
                .extracting(it -> it.code() + it.rows())
                .containsExactly("FOOTNOTE[5]", "FOOTNOTE[6]");
        assertThat(file("value-column-guessed-baseline.csv").remarks())
                .extracting(it -> it.code() + it.columns())
                .containsExactly("UNUSED_COLUMN[C, D]");
    }

    @Test
    void asksOnceForTheIndicatorOfASeriesWithoutAName() throws IOException {
        Mapping mapping = file("single-series-without-name.csv");

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("indicator", "dateOrder.C");
        assertThat(values(mapping)).containsExactly("? 2026-11-03 410.5", "? 2026-11-04 412.25");
        assertThat(values(answered(mapping, "indicator", "exportaciones")))
                .containsExactly("Exp 2026-11-03 410.5", "Exp 2026-11-04 412.25");
        assertThat(schema.read(answered(mapping, "indicator", "Ventas").sheet()).values())
                .extracting(it -> it.amount().error())
                .containsOnly(ValueError.OTHER_CURRENCY);
    }

    @Test
    void joinsYearsWithTheCaptionsAboveThem() {
        assertThat(values(text("Indicador;Línea base;Resultado;Meta\n;2023;2024;2025\nExportaciones;10;11;12")))
                .containsExactly("Exp 2024-12-31 11");
    }

    @Test
    void gapsShowWhetherASeriesPassesTheEndOfItsYear() {
        assertThat(values(text("Indicador;2024;;;\n;IV;III;II;I\nVentas;40;..;..;10")))
                .containsExactly("Ven 2024-12-31 40", "Ven 2024-03-31 10");
        assertThat(values(text("Indicador;2024;\n;Dic;Ene\nVentas;..;10"))).containsExactly("Ven ? 10");
    }

    @Test
    void asksOnceForEachUnknownName() {
        Mapping mapping = text("Concepto;2024;2025\nVentas externas;7;8\nImportaciones;1;2");

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("indicator.2", "indicator.3");
        assertThat(values(answered(answered(mapping, "indicator.2", "Exportaciones"), "indicator.3", "SKIP")))
                .containsExactly("Exp 2024-12-31 7", "Exp 2025-12-31 8");
    }

    @Test
    void asksForOneCountryOfAWorldBankFile() {
        Mapping mapping = text("Data Source;World Development Indicators\n\nLast Updated Date;2025-07-01\n\n"
                + "Country Name;Country Code;Indicator Name;Indicator Code;2022;2023;2024\n"
                + IntStream.range(0, 30)
                        .mapToObj(it -> "Country %d;C%<d;Savings (%% of GDP);NY.GNS;;%<d.164;7.2531\n".formatted(it))
                        .collect(Collectors.joining()));

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("series", "indicator");
        assertThat(values(answered(answered(mapping, "series", "Country 6"), "indicator", "Ahorro en compras")))
                .containsExactly("Aho 2023-12-31 6.16", "Aho 2024-12-31 7.25");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bruto;Neto", "Cantidad;Valor FOB", "Valor;Valor", "Línea base;Meta"})
    void neverPicksAValueColumn(String headings) {
        Mapping mapping = text("Indicador;Fecha;" + headings + "\nVentas;2025;7;8");

        assertThat(mapping.settled()).isFalse();
        assertThat(values(mapping)).containsExactly("Ven 2025-12-31 ?");
        assertThat(values(answered(mapping, "valueColumn", "D"))).containsExactly("Ven 2025-12-31 8");
        assertThatThrownBy(() -> answered(mapping, "valueColumn", "Otra")).isInstanceOf(BadInput.class);
    }

    @Test
    void asksWhichOfSeveralStackedBlocksToRead() throws IOException {
        Mapping mapping = answered(
                answered(file("stacked-city-blocks.csv"), "series", "Tasa de desocupación"),
                "indicator",
                "Ahorro en compras");

        assertThat(mapping.remarks()).first().satisfies(it -> {
            assertThat(it.code()).isEqualTo("QUESTION_OPEN");
            assertThat(it.options()).containsExactly("Medellín A.M.", "Cali A.M.", "ALL");
        });
        assertThat(values(answered(mapping, "block", "Medellín A.M.")))
                .containsExactly("Aho 2026-01-31 7.1", "Aho 2026-02-28 7.4");
        assertThat(values(answered(mapping, "block", "Cali A.M.")))
                .containsExactly("Aho 2026-01-31 11.2", "Aho 2026-02-28 11.9", "Aho 2026-03-31 12.3");
        assertThat(answered(mapping, "block", "Cali A.M.").settled()).isTrue();
        assertThatThrownBy(() -> answered(mapping, "block", "Pasto")).isInstanceOf(BadInput.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Concepto;2024;2025 ~ Bello ~ Ventas;1;2 ~ Cali ~ Ventas;..;8",
                "Encuesta ~ Bello ~ Año;Ventas ~ 2024;1 ~ Fuente: DANE ~  ~ Cali ~ Año;Ventas ~ 2025;8",
                "Bello ~ Concepto;2022;2023 ~ Ventas;1;2 ~ Cali ~ Concepto;2024;2025 ~ Ventas;..;8",
                "Bello ~ Serie;2025; ~ ;III;IV ~ Ventas;1;2 ~ Cali ~ Serie;2025; ~ ;III;IV ~ Ventas;..;8",
                "Bello ~ Serie;ene-25;feb-25 ~ Ventas;1;2 ~ Cali ~ Serie;nov-25;dic-25 ~ Ventas;..;8"
            })
    void findsBlocksUnderSubtitlesAndUnderOtherHeadings(String rows) {
        Mapping mapping = text(rows.replace(" ~ ", "\n"));

        assertThat(mapping.awaitsBlock()).isTrue();
        assertThat(values(answered(mapping, "block", "Cali"))).containsExactly("Ven 2025-12-31 8");
    }

    @Test
    void limitsTheValuesOfTheChosenBlock() {
        String months = IntStream.range(0, 250)
                .mapToObj(it -> ";" + YearMonth.of(2001, 1).plusMonths(it))
                .collect(Collectors.joining());
        Mapping mapping = text(IntStream.range(0, 210)
                .mapToObj(it -> "Ciudad " + it + "\nConcepto" + months + "\nVentas" + ";7".repeat(250))
                .collect(Collectors.joining("\n")));

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("block");
        assertThat(values(answered(mapping, "block", "Ciudad 209"))).hasSize(250);
    }

    @Test
    void asksAboutATextColumnThatDividesTheSeries() throws IOException {
        Mapping countries = answered(file("countries-long.csv"), "indicator", "Exportaciones");
        assertThat(countries.openQuestions()).extracting(Question::key).containsExactly("group");
        assertThat(values(answered(countries, "group", "Surlandia")))
                .containsExactly("Exp 2024-12-31 410000000", "Exp 2025-12-31 420000000");

        Mapping plants = text("Planta;Turno;Año;Ventas\nSur, 2;Día;2025;1\nSur, 2;Noche;2025;2\nEste;Día;2025;3");
        Answers splitAtComma =
                new ImportOptions(null, null, null, null, null, List.of("group:Sur", "2 · Noche")).toAnswers();
        assertThat(values(plants.with(splitAtComma))).containsExactly("Ven 2025-12-31 2");
    }

    @Test
    void aCaptionAboveOneYearDividesNothing() throws IOException {
        Mapping mapping = answered(file("caption-over-last-year.csv"), "indicator", "Ahorro en compras");

        assertThat(mapping.settled()).isTrue();
        assertThat(values(mapping)).hasSize(9).startsWith("Aho 2024-01-31 6.1").endsWith("Aho 2026-03-31 8.3");
    }

    @Test
    void asksWhichColumnDatesTheValue() throws IOException {
        Mapping mapping = file("date-and-period.csv");

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("columnFor.DAY");
        assertThat(values(mapping)).containsExactly("Aho 2026-10-15 8");
        assertThat(values(answered(mapping, "columnFor.DAY", "C"))).containsExactly("Aho 2026-09-30 8");
        assertThat(values(answered(text("Fecha;Año;Mes;Ventas\n15/10/2026;2026;9;8"), "columnFor.DAY", "B-C")))
                .containsExactly("Ven 2026-09-30 8");
    }

    @Test
    void readsPeriodsOfFourMonthsAndAsksIfOnlyTheirNumbersSuggestThem() throws IOException {
        Mapping named = answered(file("four-month-periods.csv"), "indicator", "Ahorro en compras");
        assertThat(named.settled()).isTrue();
        assertThat(values(named)).containsExactly("Aho 2026-04-30 7", "Aho 2026-08-31 8", "Aho 2025-12-31 6");

        Mapping unnamed = text("Periodo;Ventas\n2025-III;6\n2026-I;7");
        assertThat(unnamed.openQuestions()).extracting(Question::key).containsExactly("periodKind.A");
        assertThat(values(unnamed)).containsExactly("Ven 2025-09-30 6", "Ven 2026-03-31 7");
        assertThat(values(answered(unnamed, "periodKind", "FOUR_MONTHS")))
                .containsExactly("Ven 2025-12-31 6", "Ven 2026-04-30 7");
    }

    @Test
    void asksAboutADateOutsideTheMonthOfItsRow() {
        Mapping mapping = text("Fecha;Mes;Ventas\n15/10/2025;Septiembre;5\n30/11/2025;Noviembre;6");

        assertThat(mapping.openQuestions())
                .extracting(it -> it.code() + it.rows())
                .containsExactly("OTHER_PERIOD[2]");
    }

    @Test
    void warnsAboutHalfConvertedDates() throws IOException {
        assertThat(answered(file("half-converted-dates.xlsx"), "indicator", "Ventas")
                        .remarks())
                .extracting(it -> it.code() + it.rows())
                .containsExactly("DATES_SWAPPED[2, 4]");
    }

    @Test
    void readsDayNumbersWithATime() throws IOException {
        assertThat(values(answered(file("serial-date-with-time.csv"), "indicator", "Ahorro en compras")))
                .containsExactly("Aho 2026-06-30 8", "Aho 2026-07-31 9");
    }

    @Test
    void neverProposesABudget() throws IOException {
        Mapping mapping = file("budget-as-value.csv");

        assertThat(mapping.settled()).isFalse();
        assertThat(values(mapping)).containsExactly("Exp 2026-06-30 ?");
    }

    @Test
    void asksWhichColumnHoldsTheValue() {
        Mapping mapping = text("Indicador;Fecha;Bruto;Neto\nVentas;2025;7;8");

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("columnFor.VALUE");
        assertThat(values(answered(mapping, "columnFor.VALUE", "D"))).containsExactly("Ven 2025-12-31 8");
    }

    @Test
    void describesTheReadingsOfANumberByTheirSize() {
        MessageSource texts = MessageBundles.of("i18n/spreadsheet");
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
        try {
            assertThat(text("Ventas;2025;6.164").openQuestions().get(0).options())
                    .extracting(it -> it.label().in(texts))
                    .containsExactlyInAnyOrder("unos seis mil (6\u00a0164)", "unos seis (6,1640)");
        } finally {
            LocaleContextHolder.resetLocaleContext();
        }
    }

    @ParameterizedTest
    @CsvSource({"T1 2025,T2 2025,P,E", "marzo 2025,junio 2025,Prog.,Ejec.", "2025-T1,2025-T2,M,R"})
    void asksWhichOfTwoAbbreviatedColumnsUnderAPeriodWasMeasured(
            String first, String second, String planned, String executed) {
        Mapping mapping = text("Indicador;%s;;%s;\n;%s;%s;%3$s;%4$s\nExportaciones;50;41;60;"
                .formatted(first, second, planned, executed));

        assertThat(mapping.openQuestions()).extracting(Question::key).containsExactly("group");
        assertThat(values(answered(mapping, "group", executed))).containsExactly("Exp 2025-03-31 41");
    }

    private static List<String> quarters(String indicator, int first) {
        return IntStream.range(0, 8)
                .mapToObj(it -> indicator + " "
                        + YearMonth.of(2024, 3).plusMonths(3L * it).atEndOfMonth() + " " + (first + it))
                .toList();
    }

    private static Mapping answered(Mapping mapping, String key, String answer) {
        return mapping.with(Answers.NONE.with(key, answer));
    }

    private Mapping file(String name) throws IOException {
        byte[] content = new ClassPathResource("spreadsheets/" + name).getContentAsByteArray();
        return Mapping.of(schema, List.of(reader.open(name, content)), Answers.NONE);
    }

    private Mapping text(String text) {
        return Mapping.of(schema, List.of(reader.paste(text)), Answers.NONE);
    }

    private List<String> values(Mapping mapping) {
        List<SheetValue> values = schema.read(mapping.sheet()).values();
        List<CheckedValue> checked = values.stream()
                .map(it -> new CheckedValue(it, null, null, null, CheckedValue.Outcome.READY, false, false, List.of()))
                .toList();
        String returned = new MeasurementText(mapping, TEXTS).aligned(checked).text();
        // A value that waits for an answer stays unreadable in the text.
        assertThat(printed(schema.read(text(returned).sheet()).values()))
                .as(returned)
                .isEqualTo(values.stream()
                        .map(it -> it.openQuestion(mapping.sheet()).isPresent()
                                ? printed(List.of(it)).get(0).replaceFirst("\\S+$", "?")
                                : printed(List.of(it)).get(0))
                        .toList());
        return printed(values);
    }

    private static List<String> printed(List<SheetValue> values) {
        return values.stream()
                .map(it -> String.join(
                        " ",
                        Optional.ofNullable(it.indicator())
                                .map(found -> found.name().substring(0, 3))
                                .orElse("?"),
                        Objects.toString(it.date(), "?"),
                        Optional.ofNullable(it.amount().value())
                                .map(BigDecimal::toPlainString)
                                .orElse("?")))
                .toList();
    }
}
