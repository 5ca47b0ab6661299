package org.hito.workflow.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.PasteSource;
import org.hito.organisation.sheet.TestVocabularies;
import org.hito.platform.i18n.MessageBundles;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.testing.Mutator;
import org.hito.workflow.paste.PastedRows.Reading;
import org.hito.workflow.paste.PastedRows.Result;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Plans that somebody else wrote go into the list of actions, pasted and uploaded. */
class PastedPlansTest {

    private static final MessageSource TEXTS =
            MessageBundles.of("i18n/paste", "i18n/spreadsheet", "i18n/organisation", "i18n/choices");
    private static final FormField ACTIONS = FormSchema.read(
                    "plan-actions.form",
                    Uncheck.get(() -> Files.readString(Path.of("forms/creation/plan-actions.form"))))
            .field("actions")
            .orElseThrow();

    enum Way {
        PASTED,
        UPLOADED
    }

    private final PastedRows pasted = new PastedRows(new SheetReader(), TestVocabularies.organisations(TEXTS), TEXTS);

    @BeforeEach
    void useSpanish() {
        LocaleContextHolder.setLocale(Locale.forLanguageTag("es"));
    }

    @AfterEach
    void resetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @ParameterizedTest
    @EnumSource
    void theHeadingsAreFoundBelowATitleAndUnusedColumnsAreNamed(Way way) throws IOException {
        Result result = read(way, sample("plan-title-row.tsv"), Map.of());

        assertThat(rows(result, "action", "owner"))
                .containsExactly("Montar el laboratorio|Mesa técnica", "Formar a los catadores|Gerencia");
        assertThat(report(result)).contains("«PLAN DE TRABAJO 2027»", "no se usan: Etapa (A), Observaciones (D).");
    }

    @ParameterizedTest
    @EnumSource
    void longerHeadingsAreProposedForTheirFields(Way way) throws IOException {
        Result result = read(way, sample("plan-long-headings.tsv"), Map.of());

        assertThat(rows(result, "action", "indicator", "owner"))
                .containsExactly(
                        "Montar el laboratorio|Ensayos hechos|Mesa técnica",
                        "Formar a los catadores|Personas formadas|Gerencia");
        assertThat(report(result)).contains("Actividades programadas (A) se tomó como «Acción»");
    }

    @ParameterizedTest
    @CsvSource({
        "Responsable de la actividad, owner",
        "Entidad responsable, owner",
        "Entregables esperados, deliverable",
        "Indicador de producto, indicator",
        "Fecha prevista de inicio, start",
        "Fecha de terminación estimada, end",
        "Líneas estratégicas, axis",
        "Costo de la actividad, ''",
        "Estado del indicador, ''",
        "Fecha del indicador, ''"
    })
    void theMainNounOfAHeadingDecides(String heading, String key) {
        Result result = read(Way.PASTED, "Tareas\t" + heading + "\nFeria\t15/03/2027", Map.of());

        assertThat(result.source().columnKeys()).isEqualTo("action," + key);
    }

    @ParameterizedTest
    @EnumSource
    void mergedCellsGiveEachRowTheirValue(Way way) throws IOException {
        Result result = read(way, sample("plan-merged-cells.html"), Map.of());

        assertThat(rows(result, "axis", "action", "owner", "start", "end"))
                .containsExactly(
                        "INNOVATION|Montar el laboratorio|Mesa técnica|2027-03-01|2027-06-30",
                        "INNOVATION|Formar a los catadores|Mesa técnica|2027-04-01|2027-07-31",
                        "INNOVATION|Registrar la marca|Gerencia|2027-05-01|2027-08-31");
        assertThat(result.messages()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aHeadingAboveTwoColumnsAndTextThatOverflowsAreNoValues(Way way) {
        Result result = read(way, """
                <table><tr><td rowspan=2>Actividad<td rowspan=2>Responsable<td colspan=2>Cronograma
                <tr><td>Inicio<td>Fin
                <tr><td colspan=2 style='mso-ignore:colspan'>Montar el laboratorio<td>15/03/2027<td>30/06/2027</table>
                """, Map.of());

        assertThat(rows(result, "action", "owner", "start", "end"))
                .containsExactly("Montar el laboratorio||2027-03-15|2027-06-30");
    }

    @ParameterizedTest
    @EnumSource
    void aCellWithBulletsStaysInItsRow(Way way) throws IOException {
        assertThat(rows(read(way, sample("plan-tab-in-cell.tsv"), Map.of()), "action", "deliverable", "owner"))
                .containsExactly("Feria regional|• Catálogo • Informe|Gerencia");
    }

    @Test
    void theUserChoosesBetweenSheetsWithTheSameHeadings() throws IOException {
        byte[] workbook = sample("plan-two-sheets.xlsx");

        Result open = read(Way.UPLOADED, workbook, Map.of());
        Result chosen = read(Way.UPLOADED, workbook, Map.of(Answers.SHEET, "Plan 2027"));

        assertThat(open.rows()).isEmpty();
        assertThat(open.source().openQuestions())
                .singleElement()
                .satisfies(it -> assertThat(it.options()).containsOnlyKeys("Plan 2026", "Plan 2027"));
        assertThat(rows(chosen, "action", "owner")).containsExactly("Montar el laboratorio|Mesa técnica");
        assertThat(report(chosen)).contains("La hoja «Plan 2026» no se leyó.");
    }

    @ParameterizedTest
    @EnumSource
    void unknownHeadingsAreAskedAbout(Way way) {
        String plan = "PLAN 2027\nQué\tQuién\nFeria\tGerencia";

        Result open = read(way, plan, Map.of());
        Result answered = read(way, plan, Map.of(Answers.HEADING_ROW, "2"));

        assertThat(open.rows()).isEmpty();
        assertThat(open.source().openQuestions()).singleElement().satisfies(question -> {
            assertThat(question.text()).startsWith("No se encontraron los encabezados");
            assertThat(question.options()).containsEntry("2", "Fila 2: «Qué · Quién»");
        });
        assertThat(answered.rows()).isEmpty();
        assertThat(answered.source().columns())
                .extracting(PasteSource.Column::name)
                .containsExactly("Qué (A)", "Quién (B)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Feria", "Actividad de cierre"})
    void rowsInTheListsOrderNeedNoHeadings(String second) {
        String plan = "Innovación\tTaller\tInforme\tAna\nInnovación\t" + second + "\tEntregable final\tLuis";

        Result result = read(Way.PASTED, plan, Map.of());

        assertThat(rows(result, "action", "owner")).containsExactly("Taller|Ana", second + "|Luis");
        assertThat(report(result)).contains("No se encontraron encabezados");
    }

    @Test
    void withoutHeadingsAMergedTitleIsNoRowAndAWidenedCellIsOneColumn() {
        Result result = read(Way.PASTED, """
                <table><tr><td colspan=4>PLAN 2027
                <tr><td>Innovación<td colspan=2>Taller<td>Informe
                <tr><td>Innovación<td colspan=2>Feria<td>Catálogo</table>
                """, Map.of());

        assertThat(rows(result, "action", "deliverable")).containsExactly("Taller|Informe", "Feria|Catálogo");
        assertThat(report(result)).contains("«PLAN 2027»");
    }

    @ParameterizedTest
    @EnumSource
    void theFenceAroundATableFromAChatIsNoRow(Way way) {
        Result result = read(way, "```tsv\nActividad\tResponsable\nFeria\tAna\n```", Map.of());

        assertThat(rows(result, "action", "owner")).containsExactly("Feria|Ana");
    }

    @Test
    void theMonthsOfATimelineMayStandBesideTheHeadings() {
        Result result = read(Way.PASTED, "Actividad\tResponsable\t1\t2\t3\t4\nFeria\tAna\t\tx\tx", Map.of());

        assertThat(rows(result, "action", "owner")).containsExactly("Feria|Ana");
    }

    @Test
    void everyValueThatWasNotTakenIsNamed() {
        List<String> axes =
                IntStream.range(0, 12).mapToObj(it -> "Frente " + it).toList();
        String plan = axes.stream()
                .map(it -> it + "\tTaller del " + it)
                .collect(Collectors.joining("\n", "Eje\tAcción\n", ""));

        assertThat(report(read(Way.PASTED, plan, Map.of())))
                .contains(axes.stream().map(it -> "«" + it + "»").toList());
    }

    @Test
    void damagedHtmlGivesRowsOrAProblem() throws IOException {
        String html = new String(sample("plan-merged-cells.html"), StandardCharsets.UTF_8);

        Mutator.check(it -> it.text(html), it -> read(Way.PASTED, it, Map.of()));
    }

    private Result read(Way way, String text, Map<String, String> answers) {
        return read(way, text.getBytes(StandardCharsets.UTF_8), answers);
    }

    private Result read(Way way, byte[] content, Map<String, String> answers) {
        ArrayNode none = JsonNodeFactory.instance.arrayNode();
        Reading reading = new Reading(List.of(), false, new Answers(answers));
        return way == Way.PASTED
                ? pasted.paste(ACTIONS, none, new String(content, StandardCharsets.UTF_8), null, Set.of(), reading)
                : pasted.importFile(ACTIONS, none, new UploadedFile("plan", content), Set.of(), reading);
    }

    private static byte[] sample(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/pasted", name));
    }

    private static List<String> rows(Result result, String... keys) {
        return result.rows()
                .valueStream()
                .map(row -> Stream.of(keys).map(it -> row.path(it).asString("")).collect(Collectors.joining("|")))
                .toList();
    }

    private static String report(Result result) {
        return String.join("\n", result.messages());
    }
}
