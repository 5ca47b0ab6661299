package org.hito.assessment.questionnaire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.assessment.questionnaire.SourceTable.Column;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.integration.table.CitedRow;
import org.hito.platform.problem.InvalidData;
import org.hito.testing.Mutator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.context.support.ResourceBundleMessageSource;

/** Tests the parsing of assessment questionnaire files and their calculations, on a small sample table. */
class QuestionnaireTest {

    private static final ZonedDateTime TODAY = LocalDate.of(2027, 3, 31).atStartOfDay(ZoneId.of("America/Bogota"));
    private static final SourceTable GRANTS = new SourceTable(
            "grants",
            Stream.of(
                            column("town", Type.TEXT, Map.of()),
                            column("source", Type.TEXT, Map.of("PRIVATE", "", "LOCAL", "")),
                            column("amount", Type.DECIMAL, Map.of()),
                            column("currency", Type.TEXT, Map.of()),
                            column("at", Type.DATETIME, Map.of()))
                    .collect(Collectors.toMap(Column::name, it -> it)));
    private static final List<CitedRow> ROWS = List.of(
            row("Itagüí", "PRIVATE", "100.50", "COP", "2025-03-31T15:00:00Z"),
            row("itagui", "LOCAL", "300", "COP", "2027-04-01T02:00:00Z"),
            row("Bello", "LOCAL", "7", "USD", "2026-03-31T15:00:00Z"),
            row(null, "LOCAL", "0", "EUR", "2026-03-30T15:00:00Z"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    measure: count                                                                      | 4 | 4
                    measure: count, where: {at: {min: today-12m, max: today}}                           | 2 | 2
                    measure: count, where: {at: 2027-03-31}                                             | 1 | 1
                    measure: count, where: {town: {not: [ITAGUI, Caldas]}}                              | 2 | 2
                    measure: count, where: {town: Caldas}                                               | 0 |
                    measure: count, matching: {town: Caldas}                                            | 4 | 0
                    measure: distinct, column: town                                                     | 3 | 2
                    measure: sum, column: amount, where: {currency: COP}                                | 2 | 400.50
                    measure: average, column: amount, where: {currency: COP}                            | 2 | 200.25
                    measure: latest, column: amount, where: {currency: COP}                             | 2 | 300
                    measure: share, matching: {amount: {min: 7, max: 100.5}}                            | 4 | 50.00
                    measure: share, column: amount, where: {currency: COP}, matching: {source: PRIVATE} | 2 | 25.09
                    measure: share, column: amount, where: {currency: EUR}, matching: {source: LOCAL}   | 1 |
                    measure: years, column: at, where: {at: {max: today-1y}}                            | 3 | 1.33
                    where: {source: LOCAL}                                                              | 3 |
                    """)
    void itemQueryCalculatesItsValueAndCitesItsRows(String keys, int cited, BigDecimal value) {
        RowQuery.Result result = parse(withItem(keys)).item("a").query().run(ROWS, TODAY);

        assertThat(result.cited()).hasSize(cited);
        assertThat(result.value()).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    mesure: count                               | mesure       | measure
                    measure: total                              | measure      | distinct
                    measure: sum                                | measure      | column
                    measure: sum, column: town                  | column       | amount
                    measure: sum, column: amount                | where        | currency: COP
                    measure: count, column: town                | column       | column
                    measure: share                              | measure      | matching
                    threshold: {min: 1}                         | threshold    | measure
                    measure: count, threshold: 5                | threshold    | min, max
                    measure: count, threshold: {min: 2, max: 1} | threshold    | max
                    where: {amount: 1.000}                      | where.amount | 1500
                    where: {source: PRIVADO}                    | where.source | PRIVATE
                    where: {at: 2027-02-30}                     | where.at     | today-12m
                    where: {city: Bello}                        | where.city   | town
                    links: elsewhere                            | links        | dossier
                    """)
    void namesTheItemAndTheFix(String keys, String field, String fix) {
        assertThat(errors(withItem(keys))).singleElement().satisfies(it -> {
            assertThat(it.field()).isEqualTo("items.a." + field);
            assertThat(it.message()).contains(" 4: ", fix);
        });
    }

    @Test
    void reportsAllErrorsInTheOrderOfTheFile() {
        assertThat(
                        errors(
                                "id: ecei\ntitle: A\ntitle: B\nitems:\n- {id: a, table: x}\n- {id: a, title: A}\n- {id: ../b, title: B}"))
                .extracting(InvalidData.Error::field)
                .containsExactly("id", "title", "items.a.title", "items.a.table", "items.a.id", "items[2].id");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "text", "title: a: b", "PK\3\4", "a: &x [1]\nb: *x", "id: !!java.io.File [x]"})
    void rejectsOtherFiles(String source) {
        assertThat(errors(source)).extracting(InvalidData.Error::field).containsExactly("file");
    }

    private static String withItem(String keys) {
        return "id: fund\ntitle: Fund\nitems:\n- {id: a, title: A, table: grants, " + keys + "}";
    }

    @Test
    void aDamagedFileGivesAQuestionnaireOrItsErrors() {
        String valid = """
                id: own
                title: {es: Ayudas, en: Grants}
                items:
                  - {id: a.1, section: Uno, title: Dos, table: grants, measure: count, threshold: {min: 1, max: 20}}
                  - id: b
                    title: Tres
                    table: grants
                    measure: share
                    column: amount
                    where: {currency: COP, at: {min: today-12m, max: 2027-03-31}}
                    matching: {town: {not: [Bello, Caldas]}, amount: {max: 100.5}}
                """;
        assertThat(parse(valid).items()).hasSize(2);
        Mutator.check(it -> it.text(valid), QuestionnaireTest::parse);
    }

    private static List<InvalidData.Error> errors(String source) {
        return catchThrowableOfType(InvalidQuestionnaire.class, () -> parse(source))
                .errors();
    }

    private static Questionnaire parse(String source) {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasename("i18n/assessment");
        return QuestionnaireParser.parse(source, Map.of("grants", GRANTS), Set.of("ecei"), texts);
    }

    private static Column column(String name, Type type, Map<String, String> codes) {
        return new Column(name, type, new DefaultMessageSourceResolvable(name), codes);
    }

    private static CitedRow row(String town, String source, String amount, String currency, String at) {
        Map<String, Object> values = new HashMap<>(Map.of(
                "id",
                at,
                "source",
                source,
                "amount",
                new BigDecimal(amount),
                "currency",
                currency,
                "at",
                Instant.parse(at)));
        values.put("town", town);
        return new CitedRow(values, "/", "");
    }
}
