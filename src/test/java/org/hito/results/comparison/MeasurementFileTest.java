package org.hito.results.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.UUID;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.creation.phase.CreationScene;
import org.hito.creation.phase.CreationScene.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Sheets as chambers have them become measurements of an initiative and values of its firms, which are compared in groups. */
@HitoTest
class MeasurementFileTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationScene scene;

    @Autowired
    JdbcClient jdbc;

    @Test
    void a_workbook_is_shown_line_by_line_and_what_is_wrong_stays_to_be_mended() throws IOException {
        Stage stage = scene.registered();
        String indicator = indicator(stage, "Empleos formales");
        MockMultipartFile file = new MockMultipartFile("file", "indicadores.xlsx", null, workbook());
        String path = "/initiatives/" + stage.initiative() + "/results/lines";

        String shown = Answer.of(mvc, 200, multipart(path + "/file").file(file).with(as.visitor(stage.director())));
        assertThat(shown)
                .contains("2 valores están listos", "Línea 6, indicador", "Línea 6, fecha", "Notas", "2024-12-31")
                .doesNotContain("Línea 7", "45657");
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

        String left = page(200, post(path + "/right").param("text", JsonPath.<String>read(read, "$.text")), stage);
        assertThat(left).contains("2 valores quedaron registrados", "Otra cosa").doesNotContain("Cámara de prueba");
        String values = api("/api/indicators/" + indicator + "/measurements", stage.director());
        assertThat(JsonPath.<List<Number>>read(values, "$.items[*].value")).containsExactly(1234.57, 1300);
        assertThat(page(
                        200,
                        post(path + "/look")
                                .param(
                                        "text",
                                        "Empleos formales;2025-06-30;9\nEmpleos formales;2025;9;;Nadie S.A.S.\nEmpleos formales;2099;9"),
                        stage))
                .contains(
                        "Reemplaza el valor de esa fecha: 1.300",
                        "El registro no tiene una empresa con ese nombre",
                        "2099-12-31 es una fecha futura");
    }

    @Test
    void years_side_by_side_head_what_was_measured_in_each_and_a_share_is_what_the_cell_shows() throws IOException {
        Stage stage = scene.registered();
        String share = indicator(stage, "Empresas que exportan");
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
        page(
                302,
                post("/initiatives/" + stage.initiative() + "/results/lines")
                        .param("text", JsonPath.<String>read(read, "$.text")),
                stage);
        assertThat(JsonPath.<List<Number>>read(
                        api("/api/indicators/" + share + "/measurements", stage.director()), "$.items[*].value"))
                .containsExactly(85, 87.25);
    }

    @Test
    void firms_are_compared_in_groups_and_never_told_one_by_one() {
        Stage stage = scene.registered();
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
        page(
                302,
                post("/initiatives/" + stage.initiative() + "/results/lines")
                        .param("text", JsonPath.<String>read(read, "$.text")),
                stage);

        UUID adviser = scene.adviser(stage);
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

    private String indicator(Stage stage, String name) {
        String forms = api("/api/forms/define-indicator?initiative=" + stage.initiative(), stage.director());
        String made = Answer.of(
                mvc,
                201,
                post("/api/initiatives/" + stage.initiative() + "/indicators")
                        .contentType("application/json")
                        .content(
                                """
                                {"data":{"subject":"CLUSTER","name":"%s","unit":"unidades","direction":"UP","area":"SALES",
                                "level":"FINAL","source":"Encuesta","responsible":"%s","frequency":"YEARLY","known":"NO",
                                "targets":[{"value":9000,"by":"2199-01-01"}]}}
                                """
                                        .formatted(name, JsonPath.<String>read(forms, "$.data.responsible")))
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
