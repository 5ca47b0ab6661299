package org.hito.results.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.test.web.servlet.request.AbstractMockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests importing realistic spreadsheets as an initiative's measurements and per-firm values, which are then compared by
 * group.
 */
@HitoTest
class MeasurementFileTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Test
    void workbookIsPreviewedByLineAndInvalidLinesRemainForCorrection() throws IOException {
        Stage stage = fixture.registered();
        String indicator = indicator(stage, "Empleos formales");
        MockMultipartFile file = new MockMultipartFile("file", "indicadores.xlsx", null, workbook());
        String path = "/initiatives/" + stage.initiative() + "/results/lines";

        String columns = next(multipart(path + "/file").file(file), stage);

        assertThat(page(200, get(columns), stage)).contains("¿A qué indicador corresponde «Otra cosa»?");
        String shown = page(200, get(next(post(columns).param("indicator.6", indicator), stage)), stage);
        assertThat(shown)
                .contains("2 valores están listos", "«31/02/2025» no es una fecha", "Notas", "Lo que dio (C)")
                .contains("31 de diciembre de 2024", "1\u00a0234,57", "Redondeado");
        assertThat(Answer.of(
                        mvc,
                        400,
                        multipart(path + "/file")
                                .with(as.visitor(stage.director()))
                                .param("nothing", "")))
                .contains("Elija un archivo");

        String read = Answer.of(
                mvc,
                200,
                multipart("/api/initiatives/" + stage.initiative() + "/measurements/file")
                        .file(file)
                        .with(as.person(stage.director())));
        assertThat(JsonPath.<List<String>>read(read, "$.lines[*].on"))
                .containsExactly("2024-12-31", "2025-06-30", null);

        String left = page(200, get(next(confirmation(path + "/right", shown), stage)), stage);
        assertThat(left).contains("No hay valores nuevos", "31/02/2025").doesNotContain("Cámara de prueba");
        String values = api("/api/indicators/" + indicator + "/measurements", stage.director());
        assertThat(JsonPath.<List<Number>>read(values, "$.items[*].value")).containsExactly(1234.57, 1300);
        page(404, confirmation(path + "/right", shown), stage);
        String pasted = "Empleos formales;2025-06-30;9\nEmpleos formales;2025;9;;Nadie S.A.S.\nEmpleos formales;2099;9";
        assertThat(page(200, get(next(post(path + "/look").param("text", pasted), stage)), stage))
                .contains(
                        "Reemplaza el valor de esa fecha: 1\u00a0300",
                        "Muy distinto del resto de la serie",
                        "No hay una empresa con ese nombre",
                        "2099-12-31 es una fecha futura");
    }

    @Test
    void thePageAsksForTheBlockFirstAndThenForTheColumn() {
        Stage stage = fixture.registered();
        indicator(stage, "Empleos");
        String block = "Fecha;Periodo;Empleos\n15/10/2025;2025-09;";
        String path = "/initiatives/" + stage.initiative() + "/results/lines/look";
        String columns = next(post(path).param("text", "Bello\n" + block + "7\nCali\n" + block + "8"), stage);

        assertThat(page(200, get(columns), stage))
                .contains("varias tablas", "Cali (desde la fila 4)")
                .doesNotContain("Ver la vista previa");
        assertThat(page(200, get(columns).param("block", "Cali"), stage))
                .contains("¿Qué columna se importa como «Fecha»?", "Periodo (B), por ejemplo: 2025-09")
                .contains("type=\"hidden\" name=\"block\" value=\"Cali\"");
        page(422, post(columns).param("block", "Cali").param("column.A", "DAY"), stage);
        String preview = next(
                post(columns).param("block", "Cali").param("column.A", "DAY").param("columnFor.DAY", "B"), stage);
        assertThat(page(200, get(preview), stage))
                .contains("Un valor está listo", "30 de septiembre de 2025", "Celda C6");
        assertThat(page(200, get(columns), stage)).contains("name=\"columnFor.DAY\"", "value=\"ASSIGNED\"");
    }

    @Test
    void thePreviewNamesEachValueThatItReplaces() throws IOException {
        Stage stage = fixture.registered();
        indicator(stage, "Ahorro en compras");
        send(200, "", "Ahorro en compras;2026-04-03;7", stage);
        MockMultipartFile file = new MockMultipartFile(
                "file",
                "valores.csv",
                null,
                new ClassPathResource("spreadsheets/replaces-stored-value.csv").getContentAsByteArray());

        String read = Answer.of(
                mvc,
                200,
                multipart("/api/initiatives/" + stage.initiative() + "/measurements/file")
                        .file(file)
                        .with(as.person(stage.director())));
        assertThat(JsonPath.<List<Number>>read(read, "$.lines[*].replaces")).containsExactly(7);
        assertThat(JsonPath.<List<String>>read(read, "$.warnings[*].code")).containsExactly("REPLACES");
        String preview = next(
                multipart("/initiatives/" + stage.initiative() + "/results/lines/file")
                        .file(file),
                stage);
        assertThat(page(200, get(preview), stage))
                .contains("Ahorro en compras, 3 de abril de 2026: 7 se reemplaza por 9");
    }

    @Test
    void importsYearColumnsAndReadsPercentCellsAsPercentages() throws IOException {
        Stage stage = fixture.registered();
        String share = indicator(stage, "Empresas que exportan", "%");
        indicator(stage, "Ventas");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(file, "prueba", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Tablero");
            sheet.value(0, 0, "Tablero 2025");
            sheet.value(2, 1, 2023);
            sheet.value(2, 2, 2024);
            sheet.value(3, 0, "Empresas que exportan");
            sheet.value(3, 1, 0.85);
            sheet.value(3, 2, 0.8725);
            sheet.range(3, 1, 3, 2).style().format("0%").set();
            sheet.value(4, 0, "Ventas");
            sheet.value(4, 1, "N.D.");
            sheet.value(4, 2, 1500);
        }

        String read = Answer.of(
                mvc,
                200,
                multipart("/api/initiatives/" + stage.initiative() + "/measurements/file")
                        .file(new MockMultipartFile("file", "tablero.xlsx", null, file.toByteArray()))
                        .with(as.person(stage.director())));
        assertThat(JsonPath.<List<String>>read(read, "$.lines[*].on"))
                .containsExactly("2023-12-31", "2024-12-31", "2024-12-31");
        send(200, "", JsonPath.read(read, "$.text"), stage);
        assertThat(JsonPath.<List<Number>>read(
                        api("/api/indicators/" + share + "/measurements", stage.director()), "$.items[*].value"))
                .containsExactly(85, 87.25);
    }

    @Test
    void firmsAreComparedInGroupsAndNeverShownIndividually() {
        Stage stage = fixture.registered();
        indicator(stage, "Ventas");
        indicator(stage, "Empleos");
        StringBuilder sheet = new StringBuilder("Encuesta de la cámara;;;;\nRazón social;Año;Empleos;Ventas;Notas\n");
        for (int i = 1; i <= 11; i++) {
            String firm = firm(stage, i <= 6);
            sheet.append(
                    "%s;2024;%d;;sí\n%s;2025;%d,5;%s;no\n".formatted(firm, 10 * i, firm, 11 * i, i < 5 ? "7" : ""));
        }
        byte[] content = sheet.toString().getBytes(Charset.forName("windows-1252"));

        String read = Answer.of(
                mvc,
                200,
                multipart("/api/initiatives/" + stage.initiative() + "/measurements/file")
                        .file(new MockMultipartFile("file", "encuesta.csv", null, content))
                        .with(as.person(stage.director())));
        assertThat(JsonPath.<List<Object>>read(read, "$.lines[*].errors[*]")).isEmpty();
        send(200, "", JsonPath.read(read, "$.text"), stage);

        UUID adviser = fixture.adviser(stage);
        String compared = api("/api/initiatives/" + stage.initiative() + "/comparison", adviser);
        assertThat(JsonPath.<List<Integer>>read(compared, "$.indicators[?(@.name=='Empleos')].tookPart.median"))
                .containsExactly(39);
        assertThat(JsonPath.<List<Double>>read(compared, "$.indicators[?(@.name=='Empleos')].others.median"))
                .containsExactly(99.5);
        assertThat(JsonPath.<List<String>>read(compared, "$.indicators[*].reach"))
                .containsExactly("WEAK", "NONE");
        assertThat(JsonPath.<List<Double>>read(compared, "$.indicators[?(@.name=='Ventas')].tookPart.median"))
                .as("four firms would tell of each other")
                .containsExactly((Double) null);
        String page = Answer.of(
                mvc,
                200,
                get("/initiatives/" + stage.initiative() + "/results/comparison")
                        .with(as.visitor(adviser))
                        .accept("text/html"));
        assertThat(page)
                .contains(
                        "La mediana es 39 en las que participaron y 99,5 en las demás",
                        "Comparación indicativa",
                        "muy pocas")
                .contains("no prueba que la iniciativa")
                .doesNotContain("Telares ");
    }

    @Test
    void previewTextIncludesTheAnswersToImportQuestions() {
        Stage stage = fixture.registered();
        String sales = indicator(stage, "Ventas");
        byte[] file = "Fecha;Bruto;Neto\n3/4/2024;9;6.164".getBytes(StandardCharsets.UTF_8);

        String open = preview("", file, stage);
        assertThat(list(open, "warnings[*].question")).contains("valueColumn", "indicator", "dateOrder.A");
        send(422, "", JsonPath.read(open, "$.text"), stage);

        String answered = preview("?indicator=Ventas&valueColumn=Neto&decimal=POINT&dateOrder=MDY", file, stage);
        assertThat(list(answered, "warnings[*].code")).containsExactly("VALUE_COLUMN", "UNUSED_COLUMN", "ROUNDED");
        send(200, "", JsonPath.read(answered, "$.text"), stage);
        send(200, "?decimal=POINT", "Ventas;2024;7.125", stage);
        send(422, "", "Ventas;2025;7,125", stage);
        assertThat(list(send(200, "", "Ventas;2025;7.125", stage), "warnings[*].code"))
                .containsExactly("OUTLIER");

        String stored = api("/api/indicators/" + sales + "/measurements", stage.director());
        assertThat(list(stored, "items[*].value")).containsExactly(6.16, 7.13, 7125);
        assertThat(stored).contains("2024-03-04");
    }

    @Test
    void aValueInAnotherCurrencyIsInvalid() throws IOException {
        Stage stage = fixture.registered();
        String stored = "/api/indicators/" + indicator(stage, "Exportaciones", "USD") + "/measurements";

        String read = preview("", sample("measurements-doubtful.csv"), stage);
        String partly = send(200, "/right", JsonPath.read(read, "$.text"), stage);

        assertThat(list(read, "lines[*].outcome")).containsExactly("INVALID", "READY");
        assertThat(JsonPath.<String>read(partly, "$.left")).endsWith("?4800000 COP");
        assertThat(list(api(stored, stage.director()), "items[*].value")).containsExactly(4_900_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "text", "page"})
    void aScaleInAHeadingIsAskedAboutAndThenApplied(String way) throws IOException {
        Stage stage = fixture.registered();
        String stored = "/api/indicators/" + indicator(stage, "Exportaciones", "USD") + "/measurements";
        byte[] file = sample("measurements-in-millions.csv");
        String text = new String(file, StandardCharsets.UTF_8);

        switch (way) {
            case "file" -> {
                String open = preview("", file, stage);
                assertThat(list(open, "warnings[*].question")).contains("scale.C");
                send(422, "", JsonPath.read(open, "$.text"), stage);
                send(200, "", JsonPath.read(preview("?answer=scale.C:MILLIONS", file, stage), "$.text"), stage);
            }
            case "text" -> {
                assertThat(send(422, "", text, stage)).contains("scale.C");
                send(200, "?answer=scale.C:MILLIONS", text, stage);
            }
            default -> {
                String path = "/initiatives/" + stage.initiative() + "/results/lines";
                String columns = next(post(path + "/look").param("text", text), stage);
                assertThat(page(422, post(columns), stage)).contains("el archivo dice «millones»");
                next(
                        confirmation(
                                path, page(200, get(next(post(columns).param("scale.C", "MILLIONS"), stage)), stage)),
                        stage);
            }
        }

        assertThat(list(api(stored, stage.director()), "items[*].value")).containsExactly(4_800_000);
    }

    @Test
    void aValueFarFromTheOthersInItsFileIsFlagged() {
        Stage stage = fixture.registered();
        indicator(stage, "Ventas");

        String read =
                preview("", "Año;Ventas\n2022;0\n2023;7\n2024;6164\n2025;9".getBytes(StandardCharsets.UTF_8), stage);

        assertThat(list(read, "lines[*].outlier")).containsExactly(false, false, true, false);
        assertThat(list(read, "warnings[*].code")).containsExactly("OUTLIER");
    }

    @Test
    void reimportingAnExportDoesNotRestoreAReplacedValue() {
        Stage stage = fixture.registered();
        String sales = indicator(stage, "Ventas");
        send(200, "", "Ventas;2024;7", stage);
        send(200, "", "Ventas;2024;8", stage);
        String takeout =
                "indicator,series,value,on_day,recorded_at\n%s,1,7,2024-12-31,\n%<s,1,8,2024-12-31,".formatted(sales);

        String read = preview("", takeout.getBytes(StandardCharsets.UTF_8), stage);
        String text = JsonPath.read(read, "$.text");

        assertThat(list(read, "lines[*].outcome")).containsExactly("UNCHANGED", "UNCHANGED");
        assertThat(text.lines().skip(1)).containsExactly("", "Ventas\t2024-12-31\t8");
        assertThat(JsonPath.<Integer>read(send(200, "/right", text, stage), "$.recorded"))
                .isZero();
    }

    @Test
    void duplicateDatesAreReportedAndNotCountedAsRecorded() {
        Stage stage = fixture.registered();
        indicator(stage, "Ventas");
        String conflict = "Ventas;2024;7\nVentas;2024-12-31;8";
        String text = "Ventas;2023;5\nVentas;2023;5,0\n" + conflict;

        assertThat(list(send(422, "", text, stage), "errors[*].field")).containsExactly("lines[2].day", "lines[3].day");
        String partly = send(200, "/right", text, stage);

        assertThat(JsonPath.<Integer>read(partly, "$.recorded")).isEqualTo(1);
        assertThat(JsonPath.<String>read(partly, "$.left")).isEqualTo(conflict);
        assertThat(list(partly, "warnings[*].code")).containsExactly("REPEATED", "CONFLICTING");
        send(422, "", "Ventas;2023;5\nVentas;2023;6", stage);
    }

    @Test
    void unimportedLinesKeepTheDecimalSignOfTheirColumn() {
        Stage stage = fixture.registered();
        indicator(stage, "Ventas");

        String partly = send(200, "/right", "Ventas;2023;7.25\nBentas;2024;6.164", stage);

        assertThat(JsonPath.<String>read(partly, "$.left")).endsWith("Bentas\t2024-12-31\t6.16");
    }

    @Test
    void aPreviewThatIsOutOfDateIsShownAgainInsteadOfRecorded() {
        Stage stage = fixture.registered();
        String stored = "/api/indicators/" + indicator(stage, "Ventas") + "/measurements";
        String path = "/initiatives/" + stage.initiative() + "/results/lines";
        String preview = next(post(path + "/look").param("text", "Ventas;2024;7"), stage);
        String before = page(200, get(preview), stage);
        send(200, "", "Ventas;2024;8", stage);

        assertThat(next(confirmation(path, before), stage)).isEqualTo(preview);
        assertThat(list(api(stored, stage.director()), "items[*].value")).containsExactly(8);
        page(404, get(preview), fixture.registered());
        assertThat(next(confirmation(path, page(200, get(preview), stage)), stage))
                .endsWith("/results");
        assertThat(list(api(stored, stage.director()), "items[*].value")).containsExactly(7);
    }

    @Test
    void mergedHeadingsSavedByLibreofficeAreImportedUnedited() throws IOException {
        Stage stage = fixture.registered();
        indicator(stage, "Exportaciones");
        indicator(stage, "Ahorro en compras", "%");
        String name = "spreadsheets/libreoffice-merged-quarters.";

        String workbook = preview("", new ClassPathResource(name + "xlsx").getContentAsByteArray(), stage);
        assertThat(JsonPath.<Integer>read(send(200, "", JsonPath.read(workbook, "$.text"), stage), "$.recorded"))
                .isEqualTo(15);

        String csv = preview("", new ClassPathResource(name + "csv").getContentAsByteArray(), stage);
        assertThat(list(csv, "lines[*].outcome")).hasSize(15).containsOnly("UNCHANGED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"es", "en"})
    void anExportIsAcceptedBackUnchangedAndHasNoValuesOfFirms(String language) {
        Stage stage = fixture.registered();
        indicator(stage, "Ventas");
        send(
                200,
                "",
                "Ventas;2024-03-04;-1250,5;=1+1\nVentas;2025;6164;Censo \"A\"\nVentas;2025;77;;" + firm(stage, true),
                stage);
        String path = "/api/initiatives/" + stage.initiative() + "/measurements.";

        for (String format : List.of("csv", "csv?excel=true", "xlsx")) {
            byte[] file = Answer.bytes(
                    mvc,
                    200,
                    get(path + format).header("Accept-Language", language).with(as.person(stage.director())));
            String read = preview("", file, stage);

            assertThat(list(read, "lines[*].heading")).containsOnly(language.equals("es") ? "Valor" : "Value");
            assertThat(list(read, "lines[*].value")).containsExactly(-1250.5, 6164);
            assertThat(list(read, "lines[*].source")).containsExactly("=1+1", "Censo \"A\"");
            assertThat(list(read, "warnings[*].code")).containsExactly("UNCHANGED");
            assertThat(JsonPath.<Integer>read(send(200, "", JsonPath.read(read, "$.text"), stage), "$.recorded"))
                    .isZero();
        }
        assertThat(api(path + "csv", fixture.adviser(stage))).contains("\"'=1+1\"");
        Answer.of(
                mvc, 404, get(path + "csv").with(as.person(fixture.registered().director())));
    }

    private String preview(String query, byte[] file, Stage stage) {
        return Answer.of(
                mvc,
                200,
                multipart("/api/initiatives/" + stage.initiative() + "/measurements/file" + query)
                        .file(new MockMultipartFile("file", "mediciones", null, file))
                        .with(as.person(stage.director())));
    }

    private String send(int status, String suffix, String text, Stage stage) {
        return Answer.of(
                mvc,
                status,
                post("/api/initiatives/" + stage.initiative() + "/measurements" + suffix)
                        .with(as.person(stage.director())),
                JsonMapper.shared().writeValueAsString(Map.of("text", text)));
    }

    private static List<Object> list(String json, String path) {
        return JsonPath.read(json, "$." + path);
    }

    /** The path that a page redirects to. */
    private String next(AbstractMockHttpServletRequestBuilder<?> request, Stage stage) {
        MvcTestResult result = MockMvcTester.create(mvc)
                .perform(request.with(as.visitor(stage.director())).accept("text/html"));
        assertThat(result).hasStatus(302);
        return Objects.requireNonNull(result.getResponse().getRedirectedUrl());
    }

    private static MockHttpServletRequestBuilder confirmation(String path, String previewPage) {
        MockHttpServletRequestBuilder request = post(path);
        Pattern.compile("name=\"(upload|digest)\" value=\"([^\"]+)\"")
                .matcher(previewPage)
                .results()
                .forEach(it -> request.param(it.group(1), it.group(2)));
        return request;
    }

    private static byte[] workbook() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(file, "prueba", "1.0")) {
            workbook.newWorksheet("Notas").value(0, 0, "Hecho por la cámara");
            Worksheet sheet = workbook.newWorksheet("Datos");
            sheet.value(0, 0, "Cámara de prueba");
            List.of("Qué medimos", "Corte", "Lo que dio")
                    .forEach(it -> sheet.value(
                            2, List.of("Qué medimos", "Corte", "Lo que dio").indexOf(it), it));
            sheet.value(3, 0, "Empleos formales");
            sheet.value(3, 1, 45657);
            sheet.value(3, 2, 1234.5678);
            sheet.value(4, 0, "EMPLEOS FORMALES");
            sheet.value(4, 1, "junio de 2025");
            sheet.value(4, 2, "1.300,0");
            sheet.value(5, 0, "Otra cosa");
            sheet.value(5, 1, "31/02/2025");
            sheet.value(5, 2, "12");
            sheet.value(6, 0, "Total: 2");
            sheet.value(6, 2, 2546);
        }
        return file.toByteArray();
    }

    private static byte[] sample(String name) throws IOException {
        return new ClassPathResource("spreadsheets/" + name).getContentAsByteArray();
    }

    private String indicator(Stage stage, String name) {
        return indicator(stage, name, "unidades");
    }

    private String indicator(Stage stage, String name, String unit) {
        String forms = api("/api/forms/define-indicator?initiative=" + stage.initiative(), stage.director());
        String made = Answer.of(
                mvc,
                201,
                post("/api/initiatives/" + stage.initiative() + "/indicators")
                        .contentType("application/json")
                        .content("""
                                {"data":{"subject":"CLUSTER","name":"%s","unit":"%s","direction":"UP","area":"SALES",
                                "level":"FINAL","source":"Encuesta","responsible":"%s","frequency":"YEARLY","known":"NO",
                                "targets":[{"value":9000,"by":"2199-01-01"}]}}
                                """.formatted(name, unit, JsonPath.<String>read(forms, "$.data.responsible")))
                        .with(as.person(stage.director())));
        return JsonPath.read(made, "$.id");
    }

    private String firm(Stage stage, boolean takesPart) {
        UUID id = UUID.randomUUID();
        String name = "Telares " + id;
        jdbc.sql("INSERT INTO organisation (id, name, name_key, kind) VALUES (?, ?, ?, 'FIRM')")
                .params(id, name, name.toLowerCase(java.util.Locale.ROOT).replace('-', ' '))
                .update();
        if (takesPart) {
            jdbc.sql(
                            "INSERT INTO enrolment (id, initiative, organisation, chain_link, requested_by, requested_at, status)"
                                    + " VALUES (?, ?, ?, 'FINAL_GOODS', ?, '2024-03-01', 'ENROLLED')")
                    .params(UUID.randomUUID(), stage.initiative(), id, stage.director())
                    .update();
        }
        return name;
    }

    private String api(String path, UUID person) {
        return Answer.of(mvc, 200, get(path).with(as.person(person)));
    }

    private String page(int status, MockHttpServletRequestBuilder request, Stage stage) {
        return Answer.of(mvc, status, request.with(as.visitor(stage.director())).accept("text/html"));
    }
}
