package org.hito.firms.need;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests firms' needs, from the phases' forms and from the team, and the responses to them. */
@HitoTest
@ExtendWith(SendsTwice.class)
class NeedsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    FormNeedsSynchroniser formNeedsSynchroniser;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void aNeedIsRecordedThenAnsweredOrDeclinedAndVisibleOnlyToTheTeam() {
        Stage stage = fixture.registered();
        String all = "/api/initiatives/" + stage.initiative() + "/needs";
        send(409, stage, get("/api/forms/record-need?initiative=" + stage.initiative()), null);
        String firm = firm(stage, "Telares " + UUID.randomUUID());

        String need = JsonPath.read(send(201, stage, post(all), needs(firm, "Vender en Panamá", "VISIT")), "$.id");
        String path = "/api/needs/" + need;
        assertThat(JsonPath.<String>read(send(200, stage, get(path), null), "$.standing"))
                .isEqualTo("OPEN");
        assertThat(send(422, stage, post(all), needs(firm, "", "VISIT"))).contains("\"field\":\"what\"");
        send(404, fixture.registered(), get(path), null);
        send(404, fixture.registered(), post(path + "/answer"), nothing("No"));
        UUID adviser = fixture.adviser(stage);
        Answer.of(mvc, 404, get(path).with(as.person(adviser)));
        Answer.of(mvc, 403, get(all).with(as.person(adviser)));

        assertThat(send(422, stage, post(path + "/answer"), nothing(""))).contains("\"field\":\"words\"");
        String answered = send(200, stage, post(path + "/answer"), nothing("Lo hace ya la Cámara"));
        assertThat(JsonPath.<String>read(answered, "$.standing")).isEqualTo("NOT_ANSWERED");
        String service = JsonPath.read(send(201, stage, post("/api/services"), service(stage)), "$.id");
        String offered = send(200, stage, post(path + "/answer"), """
                {"data":{"answer":"SERVICE","service":"%s","words":"Un curso en marzo","askOn":"2199-01-01"}}
                """.formatted(service));
        assertThat(JsonPath.<String>read(offered, "$.answer.name")).isEqualTo("Curso de exportación");
        assertThat(ids(send(200, stage, get(all + "?standing=ANSWERED&firm=" + firm), null)))
                .containsExactly(need);
        assertThat(ids(send(200, stage, get(all + "?standing=OPEN"), null))).isEmpty();
        assertThat(send(200, stage, get("/api/initiatives/" + stage.initiative() + "/history?limit=200"), null))
                .contains("respondió a «Vender en Panamá» con «Curso de exportación».");
    }

    @Test
    void thePageOffersToRecordANeedOnlyOnceAFirmIsEnrolled() {
        Stage stage = fixture.registered();
        String page = "/initiatives/" + stage.initiative() + "/needs";
        String hint = "no tiene empresas todavía";
        assertThat(open(page, stage)).contains(hint).doesNotContain(page + "/new");

        firm(stage, "Telares " + UUID.randomUUID());

        assertThat(open(page, stage)).contains(page + "/new").doesNotContain(hint);
    }

    @Test
    void needsFromAPhaseFormAreReplacedOnResubmissionUnlessAnswered() {
        Stage stage = fixture.registered();
        String name = "Hilos " + UUID.randomUUID();
        String firm = firm(stage, name);
        String all = "/api/initiatives/" + stage.initiative() + "/needs";

        tell(stage, List.of(named("Faltan técnicos", name), named("Crédito caro", "Ana Ruiz")));
        String first = send(200, stage, get(all), null);
        assertThat(JsonPath.<List<String>>read(first, "$.items[?(@.firm.id == '" + firm + "')].what"))
                .containsExactly("Faltan técnicos");
        assertThat(first).contains("Crédito caro").doesNotContain("Ana Ruiz");
        String kept = JsonPath.<List<String>>read(first, "$.items[?(@.what == 'Crédito caro')].id")
                .get(0);
        send(200, stage, post("/api/needs/" + kept + "/answer"), nothing("Es de los bancos"));

        tell(stage, List.of(named("Faltan técnicas", name)));

        assertThat(JsonPath.<List<String>>read(send(200, stage, get(all), null), "$.items[*].what"))
                .containsExactlyInAnyOrder("Faltan técnicas", "Crédito caro");
    }

    @Test
    void aNeedCountsAsAnsweredThroughAnOfferOrAReferral(@Autowired Needs needs) {
        Stage stage = fixture.registered();
        String firm = firm(stage, "Telares " + UUID.randomUUID());
        List<String> paths = Stream.of("Abierta", "Rechazada", "Ofrecida", "Remitida")
                .map(it -> send(
                        201, stage, post("/api/initiatives/{id}/needs", stage.initiative()), needs(firm, it, "VISIT")))
                .map(it -> "/api/needs/" + JsonPath.<String>read(it, "$.id"))
                .toList();
        String service = JsonPath.read(send(201, stage, post("/api/services"), service(stage)), "$.id");
        String offer = """
                {"data":{"answer":"SERVICE","service":"%s","words":"Un curso","askOn":"2199-01-01"}}
                """;
        String referral = "{\"data\":{\"institution\":\"Banco\",\"referredOn\":\"%s\"}}";

        send(200, stage, post(paths.get(1) + "/answer"), nothing("Lo hace ya la Cámara"));
        send(200, stage, post(paths.get(2) + "/answer"), offer.formatted(service));
        send(201, stage, post(paths.get(3) + "/referrals"), referral.formatted(calendar.today()));

        assertThat(needs.answered(stage.initiative()))
                .extracting(Need::what)
                .containsExactlyInAnyOrder("Ofrecida", "Remitida");
    }

    @Test
    void savingAPhaseFormAgainUndoesNeitherAnAnnulmentNorACorrection() {
        Stage stage = fixture.registered();
        String name = "Hilos " + UUID.randomUUID();
        firm(stage, name);
        String all = "/api/initiatives/" + stage.initiative() + "/needs";
        List<FormNeedsSynchroniser.NeedRow> form = List.of(named("Sobra", name), named("Credito", "Ana Ruiz"));
        tell(stage, form);
        String first = send(200, stage, get(all), null);
        List<String> annulled = JsonPath.read(first, "$.items[?(@.what == 'Sobra')].id");
        List<String> corrected = JsonPath.read(first, "$.items[?(@.what == 'Credito')].id");

        send(200, stage, post("/api/records/need/" + annulled.get(0) + "/annul"), "{\"grounds\":\"Repetida\"}");
        send(
                200,
                stage,
                post("/api/records/need/" + corrected.get(0) + "/correct"),
                "{\"data\":{\"what\":\"Crédito\"},\"grounds\":\"Errata\"}");
        tell(stage, form);
        assertThat(ids(send(200, stage, get(all), null))).isEqualTo(corrected);

        tell(stage, form.subList(1, 2));
        tell(stage, form);
        assertThat(JsonPath.<List<String>>read(send(200, stage, get(all), null), "$.items[*].what"))
                .containsExactlyInAnyOrder("Sobra", "Crédito");
    }

    private static FormNeedsSynchroniser.NeedRow named(String what, String by) {
        return new FormNeedsSynchroniser.NeedRow(what, by, NeedArea.TALENT);
    }

    private void tell(Stage stage, List<FormNeedsSynchroniser.NeedRow> told) {
        transaction.executeWithoutResult(
                status -> formNeedsSynchroniser.syncWithForm(stage.initiative(), "record-commitments", told));
    }

    private String firm(Stage stage, String name) {
        transaction.executeWithoutResult(status ->
                register.register(stage.initiative(), List.of(OrganisationFacts.named(name, ActorKind.FIRM))));
        return register.resolve(stage.initiative(), name).orElseThrow().toString();
    }

    private static String needs(String firm, String what, String source) {
        return """
               {"data":{"firm":"%s","what":"%s","area":"MARKETS","source":"%s","saidOn":"2026-01-10"}}
               """.formatted(firm, what, source);
    }

    private static String nothing(String words) {
        return "{\"data\":{\"answer\":\"NOTHING\",\"words\":\"" + words + "\"}}";
    }

    private static String service(Stage stage) {
        return """
               {"data":{"initiative":"%s","name":"Curso de exportación","line":"%s","charging":"FREE","description":"Tres días"}}
               """.formatted(stage.initiative(), org.hito.firms.service.ServiceLine.values()[0]);
    }

    private static List<String> ids(String page) {
        return JsonPath.read(page, "$.items[*].id");
    }

    private String open(String page, Stage stage) {
        return Answer.of(mvc, 200, get(page).header("Accept-Language", "es").with(as.visitor(stage.director())));
    }

    private String send(int status, Stage stage, MockHttpServletRequestBuilder request, String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
