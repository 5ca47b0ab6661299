package org.hito.firms.portal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.MoneyFixture;
import org.hito.identity.FirmNames.Firm;
import org.hito.identity.People;
import org.hito.identity.account.FirmAccounts;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.KnownFirm;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that a firm's contact is invited, can see and edit only that firm's data, and loses access when consent is
 * withdrawn.
 */
@HitoTest
@ExtendWith(SendsTwice.class)
class OwnFirmTest {

    private static final String PASSWORD = "tres gatos en Bello";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    Organisations organisations;

    @Autowired
    People people;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcClient jdbc;

    private Stage stage;
    private String firm;
    private String person;
    private String mail;
    private String contact;

    @BeforeEach
    void aContactOfAFirm() {
        stage = fixture.registered();
        firm = firm("Telares " + UUID.randomUUID());
        person = "Rosa " + UUID.randomUUID();
        mail = "rosa-" + UUID.randomUUID() + "@ejemplo.org";
        contact = contact("SERVICES");
    }

    private String firm(String name) {
        transaction.executeWithoutResult(
                status -> register.register(stage.initiative(), List.of(KnownFirm.named(name))));
        return register.resolve(stage.initiative(), name).orElseThrow().toString();
    }

    private String contact(String purpose) {
        return JsonPath.read(
                send(201, stage.director(), post("/api/actors/" + firm + "/contacts"), """
                        {"data":{"name":"%s","mail":"%s","purpose":"%s","obtained":"IN_WRITING","consentedOn":"2026-01-15","consented":true}}
                        """.formatted(
                                person, mail, purpose)),
                "$.id");
    }

    private UUID invited() {
        String invitation = send(201, stage.director(), post("/api/contacts/" + contact + "/invitation"), null);
        String token = JsonPath.<String>read(invitation, "$.path").split("token=")[1];
        String password = "{\"token\":\"%s\",\"password\":\"%s\"}".formatted(token, PASSWORD);
        Answer.of(mvc, 204, post("/api/new-password"), password);
        Answer.of(mvc, 404, post("/api/new-password"), password);
        String username = JsonPath.read(invitation, "$.contact.username");
        assertThat(username).startsWith("telares");
        return people.findByUsername(username).orElseThrow().id();
    }

    @Test
    void aFirmReadsAndSubmitsItsOwnNeeds() {
        UUID rosa = invited();
        send(
                201,
                stage.director(),
                post("/api/initiatives/" + stage.initiative() + "/needs/questions"),
                "{\"firm\":\"" + firm + "\"}");

        String own = send(200, rosa, get("/api/firm"), null);
        assertThat(JsonPath.<String>read(own, "$.id")).isEqualTo(firm);
        assertThat(JsonPath.<List<String>>read(own, "$.initiatives[*].id"))
                .containsExactly(stage.initiative().toString());
        String question = JsonPath.read(own, "$.questions[0].id");
        String needs = "/api/firm/initiatives/" + stage.initiative() + "/needs";
        String said = send(201, rosa, post(needs), "{\"data\":{\"what\":\"Vender en Quito\",\"area\":\"MARKETS\"}}");
        assertThat(JsonPath.<String>read(said, "$.source")).isEqualTo("FIRM");
        assertThat(send(422, rosa, post(needs), "{\"data\":{\"what\":\"\"}}")).contains("\"field\":\"what\"");
        send(
                204,
                rosa,
                post("/api/firm/questions/" + question + "/answer"),
                "{\"data\":{\"what\":\"Técnicos de telar\"}}");

        String then = send(200, rosa, get("/api/firm"), null);
        assertThat(JsonPath.<List<Object>>read(then, "$.questions")).isEmpty();
        assertThat(JsonPath.<List<String>>read(then, "$.sections[?(@.topic == 'NEEDS')].lines[*].text"))
                .containsExactlyInAnyOrder("Vender en Quito", "Técnicos de telar");
        assertThat(Answer.of(mvc, 200, get("/firm").with(as.visitor(rosa)))).contains("Vender en Quito");
        send(404, rosa, post("/api/firm/initiatives/" + fixture.registered().initiative() + "/needs"), "{\"data\":{}}");
    }

    @Test
    void aFirmSeesItsInvitationsAndCanChangeItsAnswer() {
        UUID rosa = invited();
        String other = firm("Almacenes " + UUID.randomUUID());
        String path = "/api/encounters/"
                + JsonPath.read(
                        send(
                                201,
                                stage.director(),
                                post("/api/initiatives/" + stage.initiative() + "/encounters"),
                                """
                                {"data":{"kind":"FAIR","name":"Feria de telares","purpose":"Vender","agenda":"Toda la tarde",
                                "place":"Bello","firstDay":"2199-03-01","guests":"ALL"}}
                                """),
                        "$.id");
        String met = "{\"data\":{\"meetings\":[{\"one\":\"%s\",\"other\":\"%s\"}]}}".formatted(other, firm);
        send(200, stage.director(), post(path + "/meetings"), met);

        String asked = send(200, rosa, get("/api/firm"), null);
        assertThat(JsonPath.<List<String>>read(asked, "$.encounters[*].standing"))
                .containsExactly("INVITED");
        assertThat(JsonPath.<List<String>>read(asked, "$.encounters[0].meetings[*].firm"))
                .singleElement()
                .asString()
                .startsWith("Almacenes");
        String answer = "/api/firm/questions/" + JsonPath.read(asked, "$.encounters[0].question") + "/answer";
        send(204, rosa, post(answer), "{\"data\":{\"coming\":\"YES\",\"who\":\"Rosa y su hermana\"}}");
        assertThat(Answer.of(mvc, 200, get("/firm").with(as.visitor(rosa))))
                .contains(
                        "Feria de telares",
                        "1 mar 2199",
                        "Rosa y su hermana",
                        "Turno 1: Almacenes",
                        "Cambiar la respuesta");

        send(204, rosa, post(answer), "{\"data\":{\"coming\":\"NO\"}}");
        String then = send(200, rosa, get("/api/firm"), null);
        assertThat(JsonPath.<List<String>>read(then, "$.encounters[*].standing"))
                .containsExactly("NOT_COMING");
        assertThat(JsonPath.<List<Object>>read(then, "$.encounters[0].meetings"))
                .isEmpty();

        send(200, stage.director(), post(path + "/meetings"), met);
        send(200, stage.director(), post(path + "/call-off"), "{\"data\":{\"grounds\":\"Se inundó la sede\"}}");
        assertThat(Answer.of(mvc, 200, get("/firm").with(as.visitor(rosa))))
                .contains("Se inundó la sede")
                .doesNotContain("Turno 1");
    }

    @Test
    void aFirmSeesItsNetworksAndCommitments() {
        UUID rosa = invited();
        send(201, stage.director(), post("/api/initiatives/" + stage.initiative() + "/networks"), """
                {"data":{"name":"Red de hilo","purpose":"Comprar juntas","foundedOn":"2026-01-10","firms":["%s"],"rules":"Un voto cada una"}}
                """.formatted(firm));
        transaction.executeWithoutResult(status -> register.commitments(
                stage.initiative(),
                List.of(new Commitment(
                        organisations.name(UUID.fromString(firm)),
                        CommitmentKind.FEEDBACK,
                        "Contar qué frena a las pequeñas",
                        null,
                        null,
                        null,
                        "Gerencia",
                        LocalDate.of(2199, 1, 1)))));

        assertThat(Answer.of(mvc, 200, get("/firm").with(as.visitor(rosa))))
                .contains("Red de hilo", "Contar qué frena a las pequeñas")
                .doesNotContain("/networks/", "/commitments");
    }

    /** Makes more requests than there are database connections, to check that each read releases its connection. */
    @Test
    void aFirmAccountCanReadItsProfileRepeatedly() {
        UUID rosa = invited();
        for (int times = 0; times < 10; times++) {
            assertThat(JsonPath.<String>read(send(200, rosa, get("/api/me"), null), "$.firm.id"))
                    .isEqualTo(firm);
        }
    }

    @Test
    void withdrawingConsentEndsAccessAndErasingTheContactErasesTheAccount() {
        UUID rosa = invited();
        send(200, stage.director(), delete("/api/contacts/" + contact + "/invitation"), null);
        send(401, rosa, get("/api/firm"), null);
        send(201, stage.director(), post("/api/contacts/" + contact + "/invitation"), null);
        send(200, rosa, get("/api/firm"), null);

        send(200, stage.director(), post("/api/contacts/" + contact + "/withdraw"), null);
        send(401, rosa, get("/api/firm"), null);
        send(409, stage.director(), post("/api/contacts/" + contact + "/invitation"), null);
        send(200, stage.director(), post("/api/contacts/" + contact + "/erase"), null);

        assertThat(jdbc.sql("SELECT count(*) FROM person WHERE display_name = ? OR email = ?")
                        .params(person, mail)
                        .query(Integer.class)
                        .single())
                .isZero();
        assertThat(jdbc.sql("SELECT count(*) FROM audit_value v WHERE position(? IN v::text) > 0")
                        .param(person)
                        .query(Integer.class)
                        .single())
                .as("trail")
                .isZero();
    }

    @Test
    void aContactGetsNoAccountWhileAnotherAccountHoldsTheAddress() {
        String first = "/api/contacts/" + contact + "/invitation";
        invited();
        firm = firm("Hilos " + UUID.randomUUID());
        String second = "/api/contacts/" + contact("SERVICES") + "/invitation";
        assertThat(send(409, stage.director(), post(second), null)).contains("Otra cuenta ya tiene ese correo");

        send(200, stage.director(), delete(first), null);

        send(201, stage.director(), post(second), null);
        send(409, stage.director(), post(first), null);
    }

    @Test
    void aContactSeesAndWithdrawsOnlyTheirOwnConsents() {
        contact("NEWS");
        UUID rosa = invited();
        person = "Colega Mora";
        String colleague = contact("PARTICIPATION");
        String withdraw = "/api/firm/consents/withdraw";

        assertThat(Answer.of(mvc, 200, get("/firm").with(as.visitor(rosa))))
                .contains(mail, "Ley 1581", "Noticias de la comunidad", "dirige la iniciativa")
                .doesNotContain(person, "Cómo pagar");
        send(404, rosa, post(withdraw + "?purpose=PARTICIPATION"), null);
        send(404, stage.director(), post(withdraw), null);
        assertThat(send(200, rosa, post(withdraw + "?purpose=NEWS"), null)).doesNotContain("SERVICES");
        Answer.of(
                mvc,
                302,
                post("/firm/consents/withdraw").param("_confirmed", "true").with(as.visitor(rosa)));

        send(401, rosa, get("/api/firm"), null);
        assertThat(send(200, stage.director(), get("/api/contacts/" + colleague), null))
                .contains("ACTIVE");
    }

    @Test
    void anAccountWithoutAnInvitationIsMatchedByNameAndAddress(@Autowired FirmAccounts accounts) {
        Firm own = new Firm(UUID.fromString(firm), "Telares");
        UUID rosa = transaction.execute(status -> accounts.open(own, person, mail));
        UUID namesake = transaction.execute(status -> accounts.open(own, person, "otra-" + mail));

        send(404, namesake, post("/api/firm/consents/withdraw"), null);
        assertThat(send(200, rosa, post("/api/firm/consents/withdraw"), null)).contains("SERVICES");
    }

    @Test
    void aFirmThatOwesMoneyIsToldHowToPay(@Autowired ApplicationContext context) {
        MoneyFixture money = new MoneyFixture(context, stage);
        firm = firm(organisations.name(jdbc.sql("SELECT organisation FROM service_delivery WHERE id = ?::uuid")
                .param(money.charge())
                .query(UUID.class)
                .single()));
        String username = money.post(201, "/api/contacts/" + contact("SERVICES") + "/invitation", Map.of())
                .at("/contact/username")
                .asString();
        UUID rosa = people.findByUsername(username).orElseThrow().id();
        UUID admin = fixture.person("admin", "ADMINISTRATOR");

        assertThat(money.api.page(rosa, "/firm")).contains("Solicite los datos de pago");
        try {
            money.api.setting(admin, "PAYMENT_INSTRUCTIONS", "Cuenta de ahorros 123");
            assertThat(money.api.page(rosa, "/firm")).containsSubsequence("Cuenta de ahorros 123", "Auditoría");
        } finally {
            money.api.setting(admin, "PAYMENT_INSTRUCTIONS", "");
        }
    }

    @Test
    void anotherDirectorCannotInviteAndNewsOnlyConsentIsNotEnough() {
        UUID other = fixture.registered().director();
        send(404, other, post("/api/contacts/" + contact + "/invitation"), null);
        contact = contact("NEWS");
        send(409, stage.director(), post("/api/contacts/" + contact + "/invitation"), null);
    }

    private String send(int status, UUID by, MockHttpServletRequestBuilder request, String body) {
        return Answer.of(mvc, status, request.with(as.person(by)), body);
    }
}
