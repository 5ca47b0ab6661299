package org.hito.firms.attendance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.hito.finance.MoneyFixture;
import org.hito.firms.event.EventSample;
import org.hito.organisation.sheet.OrganisationSheetFixture;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** Tests importing who attended a firm event from a spreadsheet, such as the export of a registration form. */
@HitoTest
class AttendanceImportTest {

    private static final String FORM =
            "Id,Hora de inicio,Correo electrónico,Nombre,Nombres y apellidos,Nombre de su empresa,NIT,Asistió\n";

    @Autowired
    ApplicationContext context;

    private OrganisationSheetFixture list;
    private MoneyFixture fixture;
    private String event;
    private String invited;
    private String absent;

    @BeforeEach
    void convene() {
        list = new OrganisationSheetFixture(context);
        fixture = list.moneyFixture;
        invited = fixture.firm("Hilos");
        absent = fixture.firm("Telares");
        event = EventSample.convene(fixture);
        mark(absent, false);
    }

    @Test
    void eachFirmIsCheckedInOnceAndTheAnnulmentRestoresTheList() {
        String taxId = OrganisationSheetFixture.taxId();
        byte[] file = list.csv(FORM
                + row(name(invited), "", "Sí")
                + row(name(absent), "", "x")
                + row("Nueva # SAS", taxId, "Sí")
                + row("Nueva #", "", "Sí")
                + row("Ausente #", "", "No")
                + row("Errada #", "900123456-0", "Sí"));
        JsonNode before = guests();

        JsonNode preview = upload(file);
        assertThat(preview.path("firms").findValuesAsString("change"))
                .containsExactly("CHECK_IN", "REPLACE_ABSENCE", "REGISTER");
        assertThat(preview.path("problems")).hasSize(2);
        assertThat(guests()).isEqualTo(before);

        String batch = confirm(200, preview).path("import").asString();
        assertThat(guests().findValuesAsString("came")).containsExactly("true", "true", "true");
        String added = list.id("Nueva # SAS");
        assertThat(fixture.get("/api/actors/" + added).path("taxId").asString()).isEqualTo(taxId);
        confirm(404, preview);
        confirm(409, upload(file));

        assertThat(fixture.annul(200, "import", batch).has("kept")).isFalse();
        assertThat(guests()).isEqualTo(before);
        assertThat(list.registered()).isEmpty();
        list.assertNoAlarm(added);
        confirm(200, upload(file));
    }

    @Test
    void annullingAnImportKeepsAFirmThatWasCheckedInAfterwards() {
        String batch = confirm(200, upload(list.csv("Empresa\nNueva #\n")))
                .path("import")
                .asString();
        mark(list.id("Nueva #"), true);

        assertThat(fixture.annul(200, "import", batch).path("kept").findValuesAsString("reason"))
                .containsExactly("USED", "USED", "CHANGED");
    }

    @ParameterizedTest
    @CsvSource({"google-forms-id-and-nit.csv, ?answer=columnFor.TAX_ID:F", "microsoft-forms-anonymous.csv, ''"})
    void aFormsExportNamesItsFirms(String file, String query) throws IOException {
        JsonNode firms = list.upload(uploads() + query, OrganisationSheetFixture.sample(file))
                .path("firms");

        assertThat(firms.findValuesAsString("name")).containsExactly("Redes del Nevado SAS", "Cables Andinos Ltda");
        assertThat(firms.findValuesAsString("taxId")).first().isEqualTo("901.555.003-2");
    }

    @Test
    void nobodyIsCheckedInWhileAQuestionIsOpen() throws IOException {
        JsonNode open = upload(OrganisationSheetFixture.sample("google-forms-id-and-nit.csv"));

        assertThat(open.path("firms")).isEmpty();
        confirm(409, open);
    }

    @Test
    void theImportStartsFromTheCheckInListAndReturnsToIt() throws Exception {
        String door = "/encounters/" + event + "/door";
        String upload = "/encounters/" + event + "/attendance-imports";
        assertThat(fixture.page(door)).contains(upload);
        assertThat(fixture.page(upload)).contains("Importar la asistencia");

        String preview = list.uploadOnPage(upload, list.csv("Empresa\n" + name(absent) + "\n"));
        assertThat(fixture.page(preview)).contains("Figuraba como ausente");
        assertThat(list.submit(preview + "/confirm")).isEqualTo(door);
    }

    @Test
    void onlyThoseWhoCheckFirmsInMayImport() {
        byte[] file = list.csv("Empresa\nNueva #\n");
        list.upload(403, fixture.member("SECRETARY"), uploads(), file);
        list.upload(404, new MoneyFixture(context).stage.director(), uploads(), file);
        fixture.api.call(
                404,
                fixture.member("PROFESSIONAL"),
                "POST /api/attendance-imports/" + upload(file).path("id").asString() + "/confirm",
                Map.of());
    }

    private static String row(String firm, String taxId, String attended) {
        return "1,10/1/26 9:00:01,anonymous,,Ana Roa,%s,%s,%s\n".formatted(firm, taxId, attended);
    }

    private String uploads() {
        return "/api/encounters/" + event + "/attendance-imports";
    }

    private JsonNode upload(byte[] file) {
        return list.upload(uploads(), file);
    }

    private JsonNode confirm(int status, JsonNode preview) {
        return fixture.post(
                status, "/api/attendance-imports/" + preview.path("id").asString() + "/confirm", Map.of());
    }

    private void mark(String firm, boolean came) {
        fixture.post(
                200,
                "/api/encounters/" + event + "/guests",
                Map.of("marks", List.of(Map.of("firm", firm, "came", came))));
    }

    private JsonNode guests() {
        return fixture.get("/api/encounters/" + event + "/guests");
    }

    private String name(String firm) {
        return fixture.get("/api/actors/" + firm).path("name").asString();
    }
}
