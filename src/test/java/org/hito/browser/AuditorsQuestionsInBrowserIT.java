package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Locator.GetByRoleOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.browser.Visitor.Screen;
import org.hito.journey.ApiClient;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that auditors' typical questions are answered within three clicks from their start page. Typing does not count, and
 * submitting counts as one.
 */
@BrowserTest
@TestInstance(Lifecycle.PER_CLASS)
@AtDepth(Depth.THOROUGH)
class AuditorsQuestionsInBrowserIT {

    private static final int MOST = 3;
    private static final double PATIENCE = 120_000;
    private static final String DECISION = "Hito 3, iniciativa formalizada: Textil/Confección, Diseño y Moda";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CommunityCalendar calendar;

    private Visitor auditor;
    private int clicks;

    @BeforeAll
    void signIn() {
        auditor = Visitor.withSession(port, Screen.DESK, as.session("auditor"));
    }

    @AfterAll
    void leave() {
        auditor.close();
    }

    @BeforeEach
    void fromTheStartPage() {
        auditor.open("/");
        clicks = 0;
    }

    @Test
    void auditorFindsTheVotersVotesAndDocumentsOfADecision() {
        follow("Aprobaciones, votos y documentos");
        follow(DECISION);
        assertThat(auditor.text()).contains("Aprobado con condiciones", "Documentos de soporte", "Expediente");
        assertThat(auditor.text()).contains("Beatriz Ochoa Salazar", "Aprobar");
    }

    @Test
    void auditorSeesThatTheDossierHashIsVerified() {
        follow("Aprobaciones, votos y documentos");
        follow(DECISION);
        follow("Expediente");
        assertThat(auditor.text()).contains("Huella verificada");
    }

    @Test
    void auditorListsTheAccessDenialsOfAMonth() {
        follow("Accesos denegados este mes");
        type("Desde", calendar.today().minusMonths(1).toString());
        send("Filtrar");
        assertThat(auditor.text())
                .contains("A Juliana Tobón Prieto se le negó una solicitud en «Servicios prestados»", "192.0.2.10");
    }

    @Test
    void auditorListsRolesAndSeatsAsOfADate() {
        follow("Roles y puestos en una fecha");
        click();
        auditor.page.locator(".as-of-choose summary").click();
        type("Ver esta página con corte al", calendar.today().minusDays(40).toString());
        press(auditor.page.locator(".as-of-ask button"));
        assertThat(auditor.text()).contains("Así estaba el");
        assertThat(line("Catalina Arango Mesa")).contains("Dirección", "Activo");
        assertThat(line("Álvaro Restrepo Luján")).contains("Consejo Promotor", "Presidencia", "Activo");
    }

    @Test
    void auditorViewsAnInitiativeAsOfADate() {
        type(
                "Estado de una iniciativa en una fecha",
                calendar.today().minusDays(200).toString());
        send("Ver");
        assertThat(auditor.text()).contains("Esta página muestra la información actual");
        follow("Textil/Confección, Diseño y Moda");
        assertThat(auditor.text()).contains("Así estaba el").doesNotContain(DECISION);
        follow("Volver a hoy");
        assertThat(auditor.text()).contains(DECISION);
    }

    @Test
    void auditorVerifiesADecisionProofOffline(@TempDir Path folder) throws Exception {
        follow("Descargar la prueba de " + DECISION);
        byte[] zip = proof();
        UnpackedProof.Verdict verdict = UnpackedProof.of(zip, folder).verify();
        assertThat(verdict.exitCode()).as(verdict.output()).isZero();
    }

    @Test
    void auditorDownloadsTheProofOfTheWholeCommunity(@TempDir Path folder) throws Exception {
        follow("Archivo completo, verificable sin Hito");
        UnpackedProof.of(proof(), folder);
        assertThat(Files.readString(folder.resolve("index.html")))
                .contains("Textil/Confección, Diseño y Moda", "Energía Eléctrica");
    }

    @Test
    void auditorDownloadsTheOcelEventLog() {
        JsonNode log =
                JsonMapper.shared().readTree(new String(take("Registro de eventos (OCEL)"), StandardCharsets.UTF_8));
        assertThat(log.path("events").size()).isGreaterThan(100);
        assertThat(log.path("objects").size()).isGreaterThan(100);
    }

    @Test
    void auditorViewsStepDurations() {
        follow("Duración de los pasos y pendientes");
        assertThat(auditor.text()).contains("El paso más");
        assertThat(auditor.page.locator("table tbody tr").count()).isPositive();
    }

    @Test
    void auditorFindsSeparationOfDutiesViolations() {
        follow("Segregación de funciones");
        assertThat(auditor.text()).contains("Preparó y también decidió", "Catalina Arango Mesa revisó el proyecto");
    }

    @Test
    void auditorSeesWhichModelVersionWasInForce() {
        follow("Cambios en formularios y diagramas");
        follow("Aprobación por el consejo");
        assertThat(auditor.text())
                .contains(
                        "Diagrama de la versión 1",
                        "vigente desde el inicio",
                        "No hay una versión anterior para comparar");
    }

    @Test
    void auditorTracesAProjectExpenseToItsReceipt() {
        follow("Recursos de un proyecto y sus soportes");
        follow("Laboratorio compartido de ensayos de alta tensión");
        assertThat(auditor.text()).contains("Banco de pruebas de media tensión", "Instrumentos del Norte");
        assertThat(take("Factura del banco de pruebas.pdf")).startsWith("%PDF".getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void auditorDrawsAReproducibleSampleOfDecisions() {
        String first = sample();
        fromTheStartPage();
        assertThat(sample()).isEqualTo(first).contains("Hito 1, actores movilizados");
    }

    @Test
    void auditorDownloadsASampleWithItsFiles(@TempDir Path folder) throws Exception {
        sample();
        send("Descargar con sus archivos");
        assertThat(auditor.page.locator("#kept a[download]")).isVisible(new IsVisibleOptions().setTimeout(PATIENCE));
        UnpackedProof taken = UnpackedProof.of(take("Descargar"), folder);
        assertThat(taken.text("index.html")).contains("Muestra «2026»", "Hito 1, actores movilizados");
    }

    private String sample() {
        type("Muestra aleatoria", "2026");
        send("Generar");
        return auditor.page.locator("ol.lines").innerText();
    }

    @Test
    void auditorListsFindingsWithTheirOwners() {
        new ApiClient(port, as)
                .post(
                        "auditor",
                        "/api/findings",
                        Map.of(
                                "data",
                                Map.of(
                                        "title",
                                        "Falta el recibo de la feria",
                                        "words",
                                        "El gasto no tiene soporte",
                                        "owner",
                                        as.view("director").id(),
                                        "due",
                                        calendar.today().plusDays(20))))
                .must(201);
        follow("Hallazgos");
        assertThat(auditor.text()).contains("Falta el recibo de la feria", "Catalina Arango Mesa");
    }

    @Test
    void auditorViewsRetentionPeriods() {
        follow("Conservación y borrado de datos");
        assertThat(auditor.text()).contains("10 años", "Ley 962 de 2005");
    }

    private void follow(String words) {
        press(link(words));
    }

    private Locator link(String words) {
        return auditor.page.locator("main").getByRole(AriaRole.LINK, new GetByRoleOptions().setName(words));
    }

    private void type(String field, String words) {
        auditor.page.getByLabel(field).first().fill(words);
    }

    /** Presses the button next to the last input. */
    private void send(String button) {
        press(auditor.page
                .locator("main, .foot")
                .getByRole(
                        AriaRole.BUTTON, new GetByRoleOptions().setName(button).setExact(true)));
    }

    private void press(Locator what) {
        click();
        auditor.press(what);
    }

    /** Downloads the file behind a link. */
    private byte[] take(String words) {
        click();
        return auditor.file(String.valueOf(link(words).first().getAttribute("href")));
    }

    private void click() {
        clicks++;
        assertThat(clicks).as("clicks").isLessThanOrEqualTo(MOST);
    }

    private byte[] proof() {
        send("Preparar la prueba");
        Locator made = auditor.page.locator("#kept a[download]");
        assertThat(made).isVisible(new IsVisibleOptions().setTimeout(PATIENCE));
        byte[] zip = take("Descargar");
        assertThat(auditor.text()).contains(DigestUtils.sha256Hex(zip));
        return zip;
    }

    private String line(String name) {
        return auditor.page
                .locator("tr", new com.microsoft.playwright.Page.LocatorOptions().setHasText(name))
                .innerText();
    }
}
