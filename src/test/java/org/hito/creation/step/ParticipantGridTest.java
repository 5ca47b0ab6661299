package org.hito.creation.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.organisation.register.Standing;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockMultipartFile;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMultipartHttpServletRequestBuilder;

/** Tests the grid of participants in phase I without JavaScript. */
@HitoTest
class ParticipantGridTest {

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private final String firm = "Hilos " + UUID.randomUUID();
    private Stage stage;

    @BeforeEach
    void openTheStep() {
        new Api(mvc, as).setting(fixture.person("admin", "ADMINISTRATOR"), "REGION", "Bello\nItagüí");
        stage = fixture.registered();
        fixture.workUntil(stage, "identify-actors");
    }

    @ParameterizedTest
    @CsvSource({
        "Itagüí, MACHINERY, true, Elegible, PARTICIPANT",
        "Cali, MACHINERY, true, No elegible, NOT_ADMITTED",
        "Bello, MACHINERY, false, Faltan datos, TO_COMPLETE",
        "'', '', true, Faltan datos, TO_COMPLETE"
    })
    void thePreviewedAdmissionStatusMatchesTheSubmittedOne(
            String municipality, String link, String constituted, String verdict, Standing standing) {
        assertThat(Answer.of(mvc, 200, row("refresh", firm, municipality, link, constituted)))
                .contains(verdict + ": 1");
        assertThat(register.of(stage.initiative())).isEmpty();

        Answer.of(mvc, 302, row("complete", firm, municipality, link, constituted));

        assertThat(standings()).containsExactly(standing);
    }

    @Test
    void theRecordOfARegisteredFirmTakesPrecedenceEvenWithoutItsLegalForm() {
        Answer.of(mvc, 302, row("complete", firm + " S.A.S.", "Cali", "MACHINERY", "true"));
        openTheStep();

        assertThat(Answer.of(mvc, 200, row("refresh", firm, "Bello", "MACHINERY", "true")))
                .contains("No elegible: 1");
        Answer.of(mvc, 302, row("complete", firm, "Bello", "MACHINERY", "true"));

        assertThat(standings()).containsExactly(Standing.NOT_ADMITTED);
    }

    @Test
    void aLaterFormThatOnlyConfirmsTheLegalStatusAdmitsTheFirm() {
        Answer.of(mvc, 302, row("complete", firm, "Bello", "MACHINERY", "false"));

        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    register.register(
                            stage.initiative(),
                            List.of(new OrganisationFacts(firm, null, null, null, null, null, null, null, true)));
                    return firm;
                }));

        assertThat(standings()).containsExactly(Standing.PARTICIPANT);
    }

    @Test
    void aFileIsAppendedAndWhatWasSkippedIsReported() {
        String csv = """
                Afiliados
                Ciudad;Razón social;Eslabón;Constituida;Teléfono
                Bello;%1$s;Infraestructura;sí;1
                Bello;%1$s A;maquinaria;;2
                Bello;%1$s B;<b>otro</b>;;3
                Bello;%1$s C;Infraestructura;no;4
                """.formatted(firm);

        String page = Answer.of(
                mvc,
                200,
                row("import:actors", firm, "Cali", "", "true")
                        .file(file("empresas.csv", csv))
                        .param("_tick.actors", "constituted"));

        assertThat(page)
                .contains(
                        "Filas agregadas: 3",
                        "Teléfono (E)",
                        "«Afiliados»",
                        "No se tomó: «Bello»",
                        "Filas completadas: 1")
                .contains("Elegible: 1 · Faltan datos: 2 · No elegible: 1");
    }

    @Test
    void anExcelWorkbookIsAppended() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            XSSFSheet sheet = book.createSheet("Afiliados");
            for (List<String> cells : List.of(
                    List.of("Municipio", "Razón social", "Eslabón", "Constituida"),
                    List.of("Itagüí", firm + " A", "Infraestructura", "sí"))) {
                XSSFRow line = sheet.createRow(sheet.getPhysicalNumberOfRows());
                IntStream.range(0, cells.size())
                        .forEach(it -> line.createCell(it).setCellValue(cells.get(it)));
            }
            book.write(bytes);
        }
        MockMultipartFile file = new MockMultipartFile("_sheet.actors", "empresas.xlsx", null, bytes.toByteArray());

        assertThat(Answer.of(
                        mvc,
                        200,
                        row("import:actors", firm, "Cali", "MACHINERY", "true").file(file)))
                .contains("Filas agregadas: 1", "value=\"" + firm + " A\"", "Elegible: 1 · No elegible: 1");
    }

    @Test
    void pastedNamesKeepTheirCommasAndAreShownBeforeTheTaskIsCompleted() {
        String page = Answer.of(mvc, 200, press("complete").param("_pasted.actors", "Uno, Dos y Cía\n" + firm));

        assertThat(page).contains("Filas agregadas: 2", "value=\"Uno, Dos y Cía\"");
        assertThat(fixture.openSteps(stage)).contains("identify-actors");
    }

    @Test
    void pastingReportsEachDroppedValueOnceWithARowCount() {
        String pasted = """
                Nombre\tEslabones de la cadena\tMunicipio
                Uno\tMaquinaria y equipo; Infraestructura\t#N/A
                Dos\t\t#N/A
                Fuente: la cámara
                """;

        assertThat(Answer.of(mvc, 200, press("import:actors").param("_pasted.actors", pasted)))
                .contains("Filas agregadas: 2", "Se tomó el primero", "«Fuente: la cámara»", "2 filas: 2–3")
                .containsOnlyOnce("«#N/A»");
    }

    @Test
    void rowsWithoutHeadingsFollowTheOrderOfTheList() {
        assertThat(Answer.of(mvc, 200, press("import:actors").param("_pasted.actors", "Uno\nDos\tEmpresa\tBello")))
                .contains("Filas agregadas: 2", "value=\"Uno\"", "value=\"Bello\"");
    }

    @Test
    void twoNameColumnsAreNotGuessedBetween() {
        assertThat(Answer.of(mvc, 200, press("import:actors").param("_pasted.actors", "Nombre\tEmpresa\nInés\tMieles")))
                .contains("hf-report hf-error", "Nombre (A), Empresa (B)");
    }

    @Test
    void aFailedImportKeepsTheRowsAndThePastedText() {
        String many = IntStream.range(0, 200).mapToObj(it -> "Taller " + it).collect(Collectors.joining("\n"));

        assertThat(Answer.of(mvc, 200, row("import:actors", firm, "", "", "").param("_pasted.actors", many)))
                .contains("hasta 200 filas", many, firm)
                .doesNotContain("actors[1]");
        assertThat(Answer.of(mvc, 200, row("import:actors", firm, "", "", "").file(file("roto.xlsx", "PK\3\4texto"))))
                .contains("hf-report hf-error", "roto.xlsx", firm);
        assertThat(Answer.of(mvc, 200, press("import:actors"))).contains("elija un archivo con datos");
    }

    private List<Standing> standings() {
        return register.of(stage.initiative()).stream()
                .map(RegisteredParticipant::standing)
                .toList();
    }

    private static MockMultipartFile file(String name, String text) {
        return new MockMultipartFile("_sheet.actors", name, null, text.getBytes(StandardCharsets.UTF_8));
    }

    private MockMultipartHttpServletRequestBuilder row(
            String action, String name, String municipality, String link, String constituted) {
        return press(action)
                .param("actors[0].name", name)
                .param("actors[0].kind", "FIRM")
                .param("actors[0].municipality", municipality)
                .param("actors[0].chainLink", link)
                .param("actors[0].constituted", constituted);
    }

    private MockMultipartHttpServletRequestBuilder press(String action) {
        return multipart("/tasks/" + fixture.open(stage).get(0).id())
                .param("_action", action)
                .with(as.visitor(stage.director()))
                .with(csrf());
    }
}
