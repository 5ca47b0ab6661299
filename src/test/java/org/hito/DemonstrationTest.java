package org.hito;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.journey.ApiClient;
import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Tests the council's work in the demonstration community, as its users see it. It is the first test by name, so that it
 * builds the demonstration data for all test JVMs while the others run tests that need none.
 */
@DemoTest
class DemonstrationTest {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    private ApiClient client;

    @BeforeEach
    void connect() {
        client = new ApiClient(port, as);
    }

    /** This class runs first, so it usually generates the data, which sets the clocks back for a while. */
    @Test
    void theDatabaseIsBackOnTheTimeOfTheTests(@Autowired JdbcClient database) {
        Instant before = TestClock.now();

        assertThat(database.sql("SELECT past_change()").query(Instant.class).single())
                .isBetween(before, TestClock.now());
    }

    @Test
    void signedCouncilMinutesReportTheOutcomesOfThreeMilestones() throws Exception {
        JsonNode minutes =
                client.get("auditor", "/api/minutes?status=SIGNED").body().path("items");
        JsonNode first = StreamSupport.stream(minutes.spliterator(), false)
                .filter(it -> it.path("number").asInt() == 1)
                .findFirst()
                .orElseThrow();
        String id = first.path("id").asString();

        byte[] pdf = client.bytes("chair", "/api/minutes/" + id + "/pdf?lang=es");
        String text = MinutesPdfText.text(pdf);

        assertThat(MinutesPdfText.pages(pdf)).isBetween(2, 3);

        assertThat(text)
                .contains("Sesión ordinaria", "de un total de siete", "Los asistentes aprobaron")
                .contains("Elena Cadavid Toro (suplente de Adriana Vélez Castaño)")
                .containsSubsequence(
                        "Punto 1.",
                        "Textil/Confección, Diseño y Moda",
                        "sujeto a las condiciones",
                        "Punto 2.",
                        "Servicios de Medicina y Odontología",
                        "Devuelto para ajustes",
                        "Punto 3.",
                        "Tecnologías de la Información y las Comunicaciones",
                        "No hubo quórum")
                .contains("Demostrar la fuente de los recursos del segundo año")
                .contains("Firmar el convenio de uso del laboratorio textil con la universidad")
                .contains("Nuestra entidad es dueña de dos de las clínicas que se benefician");
        assertThat(client.get("auditor", "/api/minutes/" + id).body().path("signatures"))
                .hasSize(2);
    }

    @Test
    void advisoryCouncilHasOneClosedAndOneConvenedSession() throws Exception {
        JsonNode sessions = client.get("advisor3", "/api/sessions").body().path("items");
        assertThat(sessions).extracting(it -> it.path("status").asString()).containsExactly("CONVENED", "CLOSED");
        String minutes = client.get("advisor3", "/api/minutes?status=SIGNED")
                .body()
                .at("/items/0/id")
                .asString();

        assertThat(MinutesPdfText.normaliseWhitespace(
                        MinutesPdfText.text(client.bytes("director", "/api/minutes/" + minutes + "/pdf?lang=es"))))
                .contains("Recomendaciones", "Presentar los indicadores por tamaño de empresa.");
        try (PDDocument pack = Loader.loadPDF(
                client.bytes("advisor3", "/api/sessions/" + sessions.at("/0/id").asString() + "/pack.pdf"))) {
            assertThat(MinutesPdfText.normaliseWhitespace(new PDFTextStripper().getText(pack)))
                    .contains("Exportar juntos a Centroamérica", "Exportaciones");
        }
    }

    @Test
    void projectsCoverEveryGateAndEveryOutcome() {
        JsonNode projects =
                client.get("auditor", "/api/projects?limit=100").body().path("items");

        List<JsonNode> all = projects.valueStream().toList();
        assertThat(all).hasSizeGreaterThanOrEqualTo(12);
        assertThat(all).extracting(it -> it.path("gate").asString()).contains("G0", "G1", "G2", "G3", "G4");
        assertThat(all).extracting(it -> it.path("status").asString()).contains("ACTIVE", "HELD", "KILLED", "CLOSED");
        assertThat(all)
                .filteredOn(it -> it.path("macro").asBoolean())
                .anySatisfy(macro -> assertThat(client.get(
                                        "auditor",
                                        "/api/projects/" + macro.path("id").asString())
                                .body()
                                .path("decisions")
                                .valueStream()
                                .map(it -> it.path("decision").asString()))
                        .contains("KILL"));
        assertThat(all)
                .flatExtracting(it -> client.get(
                                "auditor", "/api/projects/" + it.path("id").asString())
                        .body()
                        .path("decisions")
                        .valueStream()
                        .map(decision -> decision.path("decision").asString())
                        .toList())
                .contains("GO", "HOLD", "RECYCLE", "KILL");
    }

    @Test
    void groupMemberSeesItsProjectsOnTheHomePageAndAClosedProjectHasEvidence() {
        JsonNode portal = client.get("advisor8", "/api/projects?limit=100")
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("name").asString().startsWith("Portal de oferta"))
                .findFirst()
                .orElseThrow();

        assertThat(client.page(as.session("advisor8"), "/"))
                .contains("Mis grupos de trabajo", "Mercados externos", "Misión comercial conjunta a Centroamérica");
        assertThat(client.get("director", "/api/projects/" + portal.path("id").asString() + "/history")
                        .must(200)
                        .raw()
                        .body())
                .contains("advisor8");
        assertThat(client.get("auditor", "/api/projects?limit=100")
                        .body()
                        .path("items")
                        .valueStream()
                        .filter(it -> it.path("status").asString().equals("CLOSED")
                                && it.path("name").asString().startsWith("Compra conjunta de conductores"))
                        .map(it -> client.get(
                                        "auditor",
                                        "/api/projects/" + it.path("id").asString() + "/documents")
                                .must(200)
                                .raw()
                                .body()))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("cotizaciones.pdf", "medicion-de-resultados.pdf");
    }

    @Test
    void closedProjectHasAReportOfResultsLessonsAndDecisions() throws Exception {
        JsonNode closed = client.get("auditor", "/api/projects?status=CLOSED")
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("name").asString().startsWith("Compra conjunta de conductores"))
                .findFirst()
                .orElseThrow();
        String path = "/api/projects/" + closed.path("id").asString() + "/report.pdf";

        byte[] paper = client.bytes("auditor", path);

        assertThat(MinutesPdfText.normaliseWhitespace(MinutesPdfText.text(paper)))
                .contains("Compra conjunta de conductores y aislantes", "Medido con las mismas empresas.")
                .contains("Conviene fijar desde el principio quién paga el segundo año")
                .contains("G4 · Aprobar el cierre: Aprobado", "85.000.000 COP");
        assertThat(client.bytes("auditor", path)).isEqualTo(paper);
        String open = client.get("auditor", "/api/projects?status=HELD")
                .body()
                .path("items")
                .path(0)
                .path("id")
                .asString();
        assertThat(client.get("auditor", "/api/projects/" + open + "/report.pdf")
                        .status())
                .isEqualTo(409);
    }

    @Test
    void oldestInitiativeHasIndicatorsOnCourseAndOneWithASecondBaseline() {
        String initiative = client.get("auditor", "/api/initiatives?limit=200")
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("name").asString().equals("Energía Eléctrica"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();

        List<JsonNode> indicators = client.get("advisor1", "/api/initiatives/" + initiative + "/indicators")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();

        assertThat(indicators)
                .extracting(it -> it.path("reading").asString())
                .hasSize(4)
                .containsOnly("ON_COURSE");
        assertThat(indicators).extracting(it -> it.path("series").asInt()).contains(2);
        assertThat(indicators).extracting(it -> it.path("subject").asString()).contains("INITIATIVE", "CLUSTER");
    }

    @Test
    void initiativesHaveDifferentMilestoneStatuses() {
        Map<String, JsonNode> all = StreamSupport.stream(
                        client.get("auditor", "/api/initiatives?limit=200")
                                .body()
                                .path("items")
                                .spliterator(),
                        false)
                .collect(Collectors.toMap(it -> it.path("name").asString(), Function.identity(), (a, b) -> a));

        assertThat(milestones(all, "Energía Eléctrica")).endsWith("APPROVED");
        assertThat(milestones(all, "Textil/Confección, Diseño y Moda"))
                .containsExactly("APPROVED", "APPROVED", "APPROVED_WITH_CONDITIONS", "PENDING");
        assertThat(milestones(all, "Turismo de Negocios, Ferias y Convenciones"))
                .containsExactly("APPROVED", "PENDING", "PENDING", "PENDING");
        assertThat(milestones(all, "Servicios de Medicina y Odontología")).startsWith("RETURNED");
        assertThat(milestones(all, "Tecnologías de la Información y las Comunicaciones"))
                .startsWith("HELD");
    }

    @Test
    void theDossierNamesTheAdvisersWhoWereHeardAndThoseWhoWereNot() {
        JsonNode operating = client.get("director", "/api/initiatives?status=OPERATING&q=Energ")
                .body()
                .path("items")
                .get(0);

        JsonNode opinions = client.get(
                        "director",
                        "/api/opinions?initiative=" + operating.path("id").asString())
                .body()
                .path("items");

        List<JsonNode> ofThePlan =
                opinions.valueStream().filter(it -> !it.path("phase").isNull()).toList();
        assertThat(ofThePlan).singleElement().satisfies(plan -> {
            assertThat(plan.path("advisers")).hasSize(9);
            assertThat(plan.path("missing")).hasSize(6);
        });
    }

    private static List<String> milestones(Map<String, JsonNode> all, String name) {
        return StreamSupport.stream(all.get(name).path("milestones").spliterator(), false)
                .map(it -> it.path("status").asString())
                .toList();
    }
}
