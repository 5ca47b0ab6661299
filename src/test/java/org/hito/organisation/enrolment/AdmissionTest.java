package org.hito.organisation.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Upgrades;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/**
 * Checks that the same eligibility rules apply wherever a firm is named, and that the initiative's list of participants
 * shows the result.
 */
@HitoTest
class AdmissionTest {

    private static final String TAX_ID = new TaxId("890555123").toString();

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    ApplicationContext application;

    @Autowired
    JdbcClient jdbc;

    private final String firm = "Telares " + UUID.randomUUID();

    @BeforeEach
    void setRegion() {
        new Api(mvc, as)
                .setting(
                        fixture.person("admin", "ADMINISTRATOR"),
                        "REGION",
                        "Medellín\nEnvigado\nItagüí\nRionegro\nBello\nSabaneta");
    }

    @Test
    void firmOutsideTheRegionIsListedAsNotAdmittedAndGetsNoFreeService() {
        Stage stage = fixture.registered();
        named(stage, "Cali", false);

        assertThat(standing(stage)).isEqualTo("NOT_ADMITTED [\"OUTSIDE_REGION\",\"NOT_CONSTITUTED\"]");
        assertThat(JsonPath.<String>read(served(409, stage), "$.type")).isEqualTo("urn:hito:problem:not-admitted");
        assertThat(page(stage)).contains(firm, "no es de la región", "Completar su ficha");
    }

    @Test
    void firmBecomesAParticipantOnceItsMissingDataAreCompleted() {
        Stage stage = fixture.registered();
        named(stage, "Envigado", null);
        assertThat(standing(stage)).isEqualTo("TO_COMPLETE [\"NOT_CONSTITUTED\"]");

        completed(stage, true);

        assertThat(standing(stage)).isEqualTo("PARTICIPANT []");
    }

    @Test
    void firmGetsAFreeServiceOnlyOnceItIsConstituted() {
        Stage stage = fixture.registered();
        named(stage, "Envigado", null);
        completed(stage, false);

        assertThat(served(409, stage)).contains("no consta que esté legalmente constituida");

        completed(stage, true);
        served(201, stage);
    }

    @Test
    void firmWithMissingDataIsExcludedFromParticipantFeatures() {
        Stage stage = fixture.registered();
        named(stage, null, null);
        assertThat(standing(stage)).startsWith("TO_COMPLETE");
        String of = "/api/initiatives/" + stage.initiative();
        String it = organisation().toString();
        assertThat(served(409, stage)).contains("Falta el municipio", "Complete o corrija su ficha");

        // the form is only available if there are participants
        named(stage, "Bello", true, "Hilos " + UUID.randomUUID());
        named(stage, "Bello", true, "Tejidos " + UUID.randomUUID());
        refused(
                stage,
                of + "/networks",
                "{\"name\":\"Red\",\"purpose\":\"Comprar\",\"foundedOn\":\"2026-01-10\",\"firms\":[\"%s\"],\"rules\":\"Un voto\"}",
                it);
        refused(stage, of + "/anchors", "{\"anchor\":\"%s\",\"pulls\":[]}", it);
        refused(
                stage,
                of + "/markets",
                "{\"firm\":\"%s\",\"market\":\"EC\",\"stage\":\"REGULAR\",\"reachedOn\":\"2026-01-10\",\"evidence\":\"Factura\",\"helped\":\"NOTHING\"}",
                it);
        assertThat(send(200, stage, get("/api/forms/record-market-step?about=" + stage.initiative()), null))
                .doesNotContain(it);
    }

    private void refused(Stage stage, String path, String data, String firm) {
        assertThat(send(409, stage, post(path), "{\"data\":" + data.formatted(firm) + "}"))
                .contains("urn:hito:problem:not-admitted", "MUNICIPALITY_UNKNOWN");
    }

    @Test
    void secondInitiativeRequiresAPrimaryIdentityAndAThirdIsRejected() {
        Stage first = fixture.registered();
        Stage second = fixture.registered();
        Stage third = fixture.registered();
        named(first, "Envigado", true);
        named(second, "Envigado", true);
        assertThat(standing(first)).isEqualTo("PARTICIPANT []");
        assertThat(standing(second)).isEqualTo("TO_COMPLETE [\"NO_IDENTITY\"]");

        jdbc.sql("INSERT INTO organisation_identity VALUES (?, ?, ?, past_change())")
                .params(organisation(), first.initiative(), first.director())
                .update();
        named(second, "Envigado", true);
        named(third, "Envigado", true);

        assertThat(standing(second)).isEqualTo("PARTICIPANT []");
        assertThat(standing(third)).isEqualTo("NOT_ADMITTED [\"TWO_INITIATIVES\"]");
    }

    @Test
    void organisationThatOnlyContributesIsListedAsAContributor() {
        Stage stage = fixture.registered();
        send(201, stage, post("/api/contributions"), """
                {"data":{"initiative":"%s","project":"INITIATIVE","contributor":"%s","source":"PRIVATE","form":"CASH","amount":9,
                 "currency":"COP","due":"2031-01-15","purpose":"Estudios"}}
                """.formatted(stage.initiative(), firm));

        assertThat(standing(stage)).isEqualTo("CONTRIBUTOR []");
    }

    @Test
    void ineligibleLegacyParticipantAwaitsTheDirectorsDecision() throws IOException {
        Stage stage = fixture.registered();
        named(stage, "Cali", false);
        jdbc.sql("DELETE FROM enrolment WHERE organisation = ?")
                .param(organisation())
                .update();
        jdbc.sql(ofMigration("INSERT INTO enrolment")).update();
        assertThat(standing(stage)).isEqualTo("TO_DECIDE []");

        Upgrades.repeat(application, EligibilityBackfill.class);

        assertThat(standing(stage)).isEqualTo("TO_DECIDE [\"OUTSIDE_REGION\",\"NOT_CONSTITUTED\"]");
        assertThat(page(stage)).contains("/keep");
        String list = send(200, stage, get("/api/initiatives/" + stage.initiative() + "/enrolments"), null);
        assertThat(JsonPath.<List<String>>read(list, "$.items[0].may")).containsExactly("keep");
        String keep = "/api/enrolments/" + JsonPath.read(list, "$.items[0].id") + "/keep";
        Answer.of(mvc, 403, post(keep).with(as.person(fixture.chair(stage))), "{\"grounds\":\"No me toca\"}");
        send(200, stage, post(keep), "{\"grounds\":\"Trae a sus proveedores\"}");
        send(409, stage, post(keep), "{\"grounds\":\"Otra vez\"}");
        assertThat(standing(stage)).startsWith("PARTICIPANT");
    }

    @Test
    void incompleteProposalCanBeRepeatedOnceTheMissingDataAreAdded() {
        Stage stage = fixture.registered();
        String made = "{\"data\":{\"name\":\"%s\",\"taxId\":\"%s\",\"kind\":\"FIRM\",\"constituted\":true}}";
        send(201, stage, post("/api/actors"), made.formatted(firm, TAX_ID));
        String propose = "/api/initiatives/" + stage.initiative() + "/enrolments";
        String body =
                "{\"data\":{\"taxId\":\"%s\",\"chainLink\":\"MACHINERY\",\"why\":\"Hace telares.\"}}".formatted(TAX_ID);

        assertThat(JsonPath.<String>read(send(201, stage, post(propose), body), "$.standing"))
                .isEqualTo("INCOMPLETE");
        assertThat(page(stage)).contains("Falta el municipio").doesNotContain("se puede proponer de nuevo");

        send(
                200,
                stage,
                put("/api/actors/" + organisation()),
                made.replace("}}", ",\"municipality\":\"Envigado\"}}").formatted(firm, TAX_ID));

        assertThat(page(stage)).contains("se puede proponer de nuevo").doesNotContain("Falta el municipio");
        assertThat(JsonPath.<String>read(send(201, stage, post(propose), body), "$.standing"))
                .isEqualTo("REQUESTED");
        assertThat(JsonPath.<List<String>>read(send(200, stage, get(propose), null), "$.items[*].standing"))
                .as("the failed attempt is not listed beside the new one")
                .containsExactly("REQUESTED");
    }

    @Test
    void participantFoundToBeOutsideTheRegionAwaitsTheDirectorsDecision() {
        Stage stage = fixture.registered();
        named(stage, "Envigado", true);
        assertThat(standing(stage)).isEqualTo("PARTICIPANT []");

        completed(stage, true, "Cali");

        assertThat(standing(stage)).isEqualTo("TO_DECIDE [\"OUTSIDE_REGION\"]");
        assertThat(page(stage)).contains("/keep");
        completed(stage, true, "Envigado");
        assertThat(standing(stage)).isEqualTo("PARTICIPANT []");
    }

    /** Returns the migration statement that applies the admission rules to existing firms. */
    private static String ofMigration(String begin) throws IOException {
        String all = new ClassPathResource("db/migration/V220__actor_admission.sql")
                .getContentAsString(StandardCharsets.UTF_8);
        return all.substring(all.indexOf(begin), all.indexOf(';', all.indexOf(begin)));
    }

    private void named(Stage stage, @Nullable String municipality, @Nullable Boolean constituted) {
        named(stage, municipality, constituted, firm);
    }

    private void named(Stage stage, @Nullable String municipality, @Nullable Boolean constituted, String name) {
        fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    register.register(
                            stage.initiative(),
                            List.of(new OrganisationFacts(
                                    name,
                                    ActorKind.FIRM,
                                    ChainLink.MACHINERY,
                                    FirmSize.SMALL,
                                    null,
                                    municipality,
                                    null,
                                    null,
                                    constituted)));
                    return name;
                }));
    }

    private void completed(Stage stage, boolean constituted) {
        completed(stage, constituted, "Envigado");
    }

    private void completed(Stage stage, boolean constituted, String municipality) {
        send(
                200,
                stage,
                put("/api/actors/" + organisation()),
                ("{\"data\":{\"name\":\"%s\",\"kind\":\"FIRM\",\"municipality\":\"%s\",\"constituted\":%s,"
                                + "\"chainLinks\":[\"MACHINERY\"]}}")
                        .formatted(firm, municipality, constituted));
    }

    private UUID organisation() {
        return jdbc.sql("SELECT id FROM organisation WHERE name = ?")
                .param(firm)
                .query(UUID.class)
                .single();
    }

    /** Tries to deliver a free service to the firm, and expects this status. */
    private String served(int status, Stage stage) {
        String service = JsonPath.read(
                send(
                        201,
                        stage,
                        post("/api/services"),
                        ("{\"data\":{\"initiative\":\"%s\",\"name\":\"Curso\",\"line\":\"QUALITY\",\"charging\":\"FREE\","
                                        + "\"description\":\"Tres jornadas\"}}")
                                .formatted(stage.initiative())),
                "$.id");
        return send(
                status,
                stage,
                post("/api/service-deliveries"),
                "{\"data\":{\"service\":\"%s\",\"firm\":\"%s\",\"day\":\"2024-03-01\",\"notes\":\"Tres jornadas\"}}"
                        .formatted(service, organisation()));
    }

    private String standing(Stage stage) {
        String actors = send(200, stage, get("/api/initiatives/" + stage.initiative() + "/actors"), null);
        String of = "$.items[?(@.actor.name=='" + firm + "')].";
        return JsonPath.<List<String>>read(actors, of + "standing").get(0) + " "
                + JsonPath.<List<Object>>read(actors, of + "reasons").get(0);
    }

    private String page(Stage stage) {
        return Answer.of(
                mvc,
                200,
                get("/initiatives/" + stage.initiative() + "/enrolments").with(as.visitor(stage.director())));
    }

    private String send(int status, Stage stage, MockHttpServletRequestBuilder request, @Nullable String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
