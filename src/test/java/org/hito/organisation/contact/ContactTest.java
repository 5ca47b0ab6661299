package org.hito.organisation.contact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditStream;
import org.hito.audit.SealedValues;
import org.hito.creation.phase.CreationFixture;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

@HitoTest
@ExtendWith(SendsTwice.class)
class ContactTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Community community;

    @Autowired
    ParticipantRegister register;

    @Autowired
    AuditLogVerifier verifier;

    @Autowired
    JdbcClient jdbc;

    @Test
    void newConsentsNameTheControllerOnceItIsSetAndEarlierOnesKeepTheirText() {
        Api api = new Api(mvc, as);
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        CreationFixture.Stage stage = fixture.registered();
        String firm = actor(stage);
        api.call(400, admin, "PUT /api/community/PRIVACY_POLICY", Map.of("value", "javascript:alert(1)"));
        try {
            api.setting(admin, "CONTROLLER_NAME", "Cámara de Río Claro");
            api.setting(admin, "CONTROLLER_ADDRESS", "Calle 1 # 2-3");
            api.setting(admin, "CONTROLLER_PHONE", "606 555 0100");
            record(201, stage.director(), firm, "Antes");
            api.setting(admin, "PRIVACY_POLICY", "camara.example/datos");
            record(201, stage.director(), firm, "Durante");
            api.setting(admin, "CONTROLLER_NAME", "Cámara del Río");
            record(201, stage.director(), firm, "Después");

            assertThat(Answer.of(mvc, 200, get("/sign-in")))
                    .contains("Cámara del Río", "href=\"https://camara.example/datos\"");
        } finally {
            api.setting(admin, "PRIVACY_POLICY", "");
        }

        Map<String, String> texts = api.get(stage.director(), "/api/actors/" + firm + "/contacts")
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(
                        it -> it.at("/person/name").asString(),
                        it -> it.at("/consent/textVersion") + " "
                                + it.at("/consent/text").asString()));
        assertThat(texts.get("Antes")).startsWith("1 Autorizo a la comunidad cluster");
        assertThat(texts.get("Durante"))
                .startsWith("2 Autorizo a Cámara de Río Claro,")
                .contains("Calle 1 # 2-3", "606 555 0100", "https://camara.example/datos");
        assertThat(texts.get("Después")).startsWith("2 Autorizo a Cámara del Río,");
    }

    @Test
    void aContactIsRecordedWithItsConsentAndSeenByTheTeamOnly() {
        CreationFixture.Stage stage = fixture.registered();
        String firm = actor(stage);
        String person = "Ana Luz " + UUID.randomUUID();

        String made = record(201, stage.director(), firm, person);

        assertThat(JsonPath.<String>read(made, "$.person.name")).isEqualTo(person);
        assertThat(JsonPath.<Integer>read(made, "$.consent.textVersion")).isEqualTo(1);
        assertThat(JsonPath.<String>read(made, "$.consent.text")).contains("Ley 1581");
        assertThat(JsonPath.<String>read(made, "$.consent.recordedBy")).isNotEmpty();
        String id = JsonPath.read(made, "$.id");
        UUID stranger = fixture.registered().director();
        send(403, stranger, get("/api/actors/" + firm + "/contacts"), null);
        send(404, stranger, get("/api/contacts/" + id), null);
        send(404, stranger, post("/api/contacts/" + id + "/erase"), null);
        for (String other : List.of("auditor", "admin")) {
            send(403, as.view(other).id(), get("/api/actors/" + firm + "/contacts"), null);
        }
        String page = Answer.of(mvc, 200, get("/actors/" + firm).with(as.visitor(stage.director())));
        assertThat(page).contains(person);
        assertThat(offered(stage.director(), person)).contains("data-name=\"" + person + "\"");
        assertThat(offered(stranger, person)).doesNotContain("data-name");
    }

    @Test
    void aCorrectionConfirmsTheConsentAndKeepsNoEarlierData() {
        CreationFixture.Stage stage = fixture.registered();
        UUID director = stage.director();
        String firm = actor(stage);
        String wrong = "Rosa " + UUID.randomUUID();
        String right = "Rita " + UUID.randomUUID();
        String id = JsonPath.read(record(201, director, firm, wrong), "$.id");
        String path = "/records/contact/" + id;
        String correction = "{\"grounds\":\"Errata\",\"data\":{\"%s\":\"%s\",\"consented\":%s}}";

        assertThat(Answer.of(mvc, 200, get(path + "/correct").with(as.visitor(director))))
                .contains(wrong);
        send(422, director, post("/api" + path + "/correct"), correction.formatted("name", right, null));
        send(422, director, post("/api" + path + "/correct"), correction.formatted("purpose", "NEWS", true));
        send(200, director, post("/api" + path + "/correct"), correction.formatted("name", right, true));
        assertThat(textsWith(wrong)).isEmpty();
        assertThat(textsWith(right)).containsExactly("actor_contact_value");
        UUID auditor = as.view("auditor").id();
        assertThat(Answer.of(mvc, 200, get(path).with(as.visitor(auditor)))).doesNotContain(right, "persona@");
        assertThat(send(200, auditor, get("/api" + path), null)).doesNotContain(right, "persona@");
        send(403, auditor, post("/api" + path + "/annul"), "{\"grounds\":\"Errata\"}");

        String replacement = JsonPath.read(
                send(
                        200,
                        director,
                        post("/api" + path + "/correct"),
                        correction.formatted("mail", "rita@ejemplo.org", true)),
                "$.id");
        String contacts = "/api/actors/" + firm + "/contacts";
        assertThat(JsonPath.<List<String>>read(send(200, director, get(contacts), null), "$.items[*].id"))
                .containsExactly(replacement)
                .doesNotContain(id);

        send(200, director, post("/api/records/contact/" + replacement + "/annul"), "{\"grounds\":\"Otra empresa\"}");
        assertThat(JsonPath.<List<Object>>read(send(200, director, get(contacts), null), "$.items"))
                .isEmpty();
        assertThat(textsWith(right)).isEmpty();
    }

    /** Returns the suggestions of a field for a person's name. */
    private String offered(UUID director, String typed) {
        return Answer.of(
                mvc,
                200,
                get("/contacts/names")
                        .queryParam("q", typed.toUpperCase(Locale.ROOT))
                        .with(as.visitor(director)));
    }

    @Test
    void withdrawnConsentHidesAContactAndErasureRemovesItWithAnIntactAuditLog() {
        CreationFixture.Stage stage = fixture.registered();
        String firm = actor(stage);
        String person = "Rosa Elena " + UUID.randomUUID();
        String made = record(201, stage.director(), firm, person);
        String id = JsonPath.read(made, "$.id");
        String commitment = JsonPath.read(made, "$.commitment");
        Map<String, Object> kept = jdbc.sql("SELECT salt, data FROM actor_contact_value WHERE contact = ?")
                .param(UUID.fromString(id))
                .query()
                .singleRow();
        assertThat(SealedValues.prove((byte[]) kept.get("salt"), (String) kept.get("data"), commitment))
                .isTrue();
        assertThat(SealedValues.prove((byte[]) kept.get("salt"), kept.get("data") + " ", commitment))
                .isFalse();

        String withdrawn = send(200, stage.director(), post("/api/contacts/" + id + "/withdraw"), null);
        assertThat(JsonPath.<Object>read(withdrawn, "$.person")).isNull();
        assertThat(offered(stage.director(), person)).doesNotContain("data-name");
        send(409, stage.director(), post("/api/contacts/" + id + "/withdraw"), null);
        String erased = send(200, stage.director(), post("/api/contacts/" + id + "/erase"), null);

        assertThat(JsonPath.<String>read(erased, "$.status")).isEqualTo("ERASED");
        send(409, stage.director(), post("/api/contacts/" + id + "/erase"), null);
        assertThat(textsWith(person)).as("tables that still hold the name").isEmpty();
        assertThat(textsWith(commitment)).contains("audit_value", "actor_contact");
        assertThat(verifier.verify(AuditStream.SYSTEM).whole()).isTrue();
    }

    @Test
    void legacyContactWithoutConsentIsVisibleOnlyToTheTeamUntilErased() {
        CreationFixture.Stage stage = fixture.registered();
        String person = "Ana Restrepo " + UUID.randomUUID();
        String firm = actor(stage, person);
        String path = "/api/actors/" + firm + "/earlier-contacts";
        String actors = "/api/initiatives/" + stage.initiative() + "/actors";

        assertThat(JsonPath.<List<String>>read(send(200, stage.director(), get(path), null), "$.items"))
                .containsExactly(person);
        assertThat(send(200, stage.director(), get(actors), null)).contains(person);
        assertThat(send(200, as.view("auditor").id(), get(actors), null)).doesNotContain(person);
        send(403, as.view("auditor").id(), get(path), null);
        send(403, fixture.registered().director(), post(path + "/erase"), null);
        assertThat(Answer.of(mvc, 200, get("/actors/" + firm).with(as.visitor(stage.director()))))
                .contains(person, "Borrar estos nombres");

        assertThat(JsonPath.<List<String>>read(send(200, stage.director(), post(path + "/erase"), null), "$.items"))
                .isEmpty();

        send(409, stage.director(), post(path + "/erase"), null);
        assertThat(textsWith(person)).as("tables that still hold the name").isEmpty();
        assertThat(verifier.verify(AuditStream.SYSTEM).whole()).isTrue();
    }

    @Test
    void invalidContactRequestsAreRejected() {
        CreationFixture.Stage stage = fixture.registered();
        String firm = actor(stage);
        String path = "/api/actors/" + firm + "/contacts";
        String good = body("Luis Mora");

        send(422, stage.director(), post(path), good.replace("\"consented\":true", "\"consented\":false"));
        send(422, stage.director(), post(path), good.replace("2026-01-15", "2199-01-01"));
        send(422, stage.director(), post(path), good.replace("@", " at "));
        send(
                422,
                stage.director(),
                post(path),
                good.replace("\"consented\":true", "\"consented\":true,\"consentText\":\"Otro\""));
        send(422, stage.director(), post(path), good.replace("}}", "},\"id\":1}"));
        send(404, stage.director(), post("/api/actors/" + UUID.randomUUID() + "/contacts"), good);
    }

    /** Searches the whole database and returns the tables that contain the text. */
    private List<String> textsWith(String words) {
        return jdbc.sql("""
                        SELECT table_name FROM information_schema.tables
                        WHERE table_schema = current_schema() AND table_type = 'BASE TABLE' AND table_name NOT LIKE 'act\\_%'
                        """).query(String.class).list().stream()
                .filter(table -> jdbc.sql(
                                "SELECT EXISTS (SELECT 1 FROM " + table + " t WHERE position(? IN t::text) > 0)")
                        .param(words)
                        .query(Boolean.class)
                        .single())
                .toList();
    }

    private String actor(CreationFixture.Stage stage) {
        return actor(stage, null);
    }

    private String actor(CreationFixture.Stage stage, String contact) {
        String name = "Con Contacto " + UUID.randomUUID();
        community.as(
                stage.director(),
                () -> community.inTransaction(() -> {
                    register.register(
                            stage.initiative(),
                            List.of(new OrganisationFacts(
                                    name, ActorKind.FIRM, null, null, null, null, contact, null, null)));
                    return name;
                }));
        List<String> ids =
                JsonPath.read(send(200, stage.director(), get("/api/actors").param("q", name), null), "$.items[*].id");
        return ids.get(0);
    }

    private String record(int status, UUID by, String firm, String person) {
        return send(status, by, post("/api/actors/" + firm + "/contacts"), body(person));
    }

    private static String body(String person) {
        return ("{\"data\":{\"name\":\"%s\",\"position\":\"Gerente\",\"mail\":\"persona@ejemplo.org\",\"phone\":\"604 123 4567\","
                        + "\"purpose\":\"SERVICES\",\"obtained\":\"IN_WRITING\",\"consentedOn\":\"2026-01-15\",\"consented\":true}}")
                .formatted(person);
    }

    private String send(int status, UUID person, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(person)), body);
    }
}
