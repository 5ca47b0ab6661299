package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.audit.Difference;
import org.hito.council.advisory.Consultations;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.notification.SignedMinutesMail;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.mock.web.MockHttpServletResponse;

/** A conflict of interest hides its whole subject, from the day on which it is declared. */
class RecusalLeakTest extends SessionFixture {

    private static final Pattern MARK = Pattern.compile("Marca[A-Z][a-z]+");
    private static final Pattern LINK = Pattern.compile(
            "href=\"(/(?:rounds|sessions|minutes|decisions|bodies|conditions|opinions|proofs)/[0-9a-f-]{36}[^\"#?]*)");

    @Autowired
    RoundAccess access;

    @Autowired
    ApplicationContext context;

    @Test
    void aMemberWhoDeclaresOnTheAgendaFindsNoMarkOfTheSubject() throws Exception {
        council = fixture.council(5, CouncilRule.SIMPLE, List.of());
        secretary = fixture.secretary(council);
        String first = "/rounds/" + fixture.last(council).id();
        send(200, member(1), "/api" + first + "/questions", "{'text':'MarcaPregunta'}");
        vote("RETURN", "MarcaAnterior", 0, 1, 2);
        clock.advance(Duration.ofMinutes(1));
        council = fixture.resubmit(council);
        session = client.convened(secretary, council.body());
        UUID recused = member(3);
        assertThat(page(recused, first)).contains("MarcaAnterior");
        assertThat(page(recused, session)).contains("/items/1/recusals");

        send(403, secretary, session + "/items/1/recusals", "{'grounds':'Somos proveedores'}");
        send(422, recused, session + "/items/1/recusals", "{}");
        send(200, recused, session + "/items/1/recusals", "{'grounds':'Somos proveedores'}");
        send(403, recused, session + "/items/1/recusals", "{'grounds':'Somos proveedores'}");
        assertThat(page(recused, session)).doesNotContain("/items/1/recusals");
        assertThat(marks(recused, first)).isEmpty();
        assertThat(JsonPath.<List<String>>read(client.text(recused, get("/api" + first)), "$.roll[*].ballot.vote"))
                .isEmpty();

        clock.moveTo(client.planned(session, secretary));
        attend(secretary, "0", "1", "2", "3", "4");
        openPoint(secretary);
        assertThat(fixture.last(council).roll().get(3).recusal().kind()).isEqualTo(RecusalKind.DECLARED);
        send(200, member(1), session + "/remarks", "{'text':'MarcaConstancia'}");
        vote("APPROVE", "MarcaVotante", 0, 1, 2);
        String minutes = close(member(0));
        String page = minutes.replace("/api", "");
        send(
                200,
                secretary,
                minutes + "/points/1",
                "{'data':{'title':'Hito uno','discussed':'MarcaDebate','tasks':[{'text':'MarcaTarea','name':'Marta','until':'%s'}]}}"
                        .formatted(calendar.today().plusDays(20)));
        send(
                200,
                secretary,
                minutes + "/sharing",
                "{'until':'%s'}".formatted(calendar.today().plusDays(2)));
        send(200, member(1), minutes + "/points/1/comments", "{'text':'MarcaComentario'}");
        assertThat(marks(recused, first, page, page + "/draft")).isEmpty();
        assertThat(marks(member(4), first, page, page + "/draft"))
                .containsOnlyKeys(
                        "MarcaPregunta",
                        "MarcaAnterior",
                        "MarcaConstancia",
                        "MarcaVotante",
                        "MarcaDebate",
                        "MarcaTarea",
                        "MarcaComentario");
        assertThat(differences()).isEmpty();
    }

    @Test
    void onlyItsSignersReadTheWholeMinutesDespiteAConflict() throws Exception {
        begin("0", "1", "2", "3", "4");
        String round = openPoint(secretary);
        send(200, member(0), round + "/recusals", "{'grounds':'Somos proveedores'}");
        send(200, member(3), round + "/recusals", "{'grounds':'Somos proveedores'}");
        vote("APPROVE", "MarcaVotante", 1, 2);
        String minutes = close(secretary);
        send(200, secretary, minutes + "/points/1", "{'data':{'title':'Hito uno','discussed':'MarcaDebate'}}");
        approveAndSign(minutes, member(0), secretary);
        String id = JsonPath.read(send(201, secretary, minutes + "/corrections", "{'text':'MarcaCorreccion'}"), "$.id");
        approveAndSign("/api/minutes/" + id, member(0), secretary);
        String[] pages = {minutes.replace("/api", ""), "/minutes/" + id};

        assertThat(marks(member(3), pages)).isEmpty();
        assertThat(page(member(3), minutes)).contains("Hito uno", "Resultado: Aprobad", "Esta copia es un extracto");
        assertThat(client.text(member(3), get("/api/minutes"))).doesNotContain(id);
        assertThat(marks(member(0), pages)).containsKeys("MarcaDebate", "MarcaCorreccion");
        SignedMinutesMail mail = new SignedMinutesMail(context);
        UUID original = UUID.fromString(minutes.substring("/api/minutes/".length()));
        assertThat(mail.attachedText(original, member(3))).contains("extracto").doesNotContain("Marca");
        assertThat(mail.attachedText(original, member(4))).contains("MarcaDebate");
        assertThat(mail.attachedText(UUID.fromString(id), member(3))).isEmpty();
        assertThat(mail.attachedText(UUID.fromString(id), member(4))).contains("MarcaCorreccion");
    }

    @Test
    void aConflictDeclaredDuringAnAdjournmentHoldsInTheNextRoundAndIsCompared() {
        council = fixture.council(5, CouncilRule.SIMPLE, List.of());
        UUID round = fixture.last(council).id();
        String path = "/api/rounds/" + round;
        fixture.run(member(0), () -> councils.adjourn(round, "Falta un informe", null));
        assertThat(page(member(3), path)).contains(round + "/recusals");
        send(
                409,
                member(1),
                path + "/recusals",
                "{'grounds':'Es parte','seat':'%s'}".formatted(council.seats().get(2)));
        send(200, member(3), path + "/recusals", "{'grounds':'Somos proveedores'}");
        assertThat(access.isRecused(member(3), council.item())).isTrue();
        assertThat(page(member(3), path)).doesNotContain(round + "/recusals");

        fixture.run(member(0), () -> councils.resume(round));
        assertThat(fixture.last(council).roll().get(3).recusal().grounds()).isEqualTo("Somos proveedores");
        assertThat(fixture.openTasks(council)).isEqualTo(4);
        assertThat(differences()).isEmpty();
        String change = "UPDATE council_conflict SET grounds = ? WHERE item = ?";
        jdbc.sql(change).params("Otra razón", council.item()).update();
        assertThat(differences()).extracting(Difference::field).containsExactly("grounds");
        jdbc.sql(change).params("Somos proveedores", council.item()).update();
    }

    @Test
    void aConflictInAnAnnualPlanHidesTheAdvisersCopy(
            @Autowired CreationFixture creation, @Autowired Consultations consultations) {
        CreationFixture.Stage stage = creation.registered();
        for (int milestone = 0; milestone < 4; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        creation.advisers(stage, 1);
        creation.workOn(stage, "plan-year", data -> {});
        var asked = creation.as(
                stage.director(), () -> consultations.in(stage.initiative()).get(0));
        String opinions = "/api/opinions/" + asked.id();
        String copy = "/api" + asked.papers().get(0).href();
        send(200, stage.director(), opinions + "/close", "{'grounds':'El consejo se reúne mañana'}");
        UUID chair = creation.chair(stage);
        client.text(chair, get(copy));
        client.text(chair, get(opinions));
        UUID round = jdbc.sql(
                        "SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item WHERE i.initiative = ? AND r.status = 'OPEN'")
                .param(stage.initiative())
                .query(UUID.class)
                .single();

        send(200, chair, "/api/rounds/" + round + "/recusals", "{'grounds':'Somos proveedores'}");

        client.refused(403, chair, get(copy), null);
        client.refused(404, chair, get(opinions), null);
    }

    private void vote(String vote, String grounds, int... members) {
        for (int index : members) {
            client.ok(
                    member(index),
                    put("/api/rounds/" + fixture.last(council).id() + "/ballot"),
                    "{\"data\":{\"vote\":\"%s\",\"grounds\":\"%s\"}}".formatted(vote, grounds));
        }
    }

    /** Reads these pages, the council's pages that they lead to, and the API call of each. Returns where each mark was found. */
    private Map<String, String> marks(UUID person, String... start) throws Exception {
        String initiative = "/initiatives/" + council.initiative();
        Queue<String> pending = new ArrayDeque<>(List.of(start));
        pending.addAll(List.of(
                "/",
                "/decisions",
                "/minutes",
                "/search?q=Marca",
                session.replace("/api", ""),
                initiative + "/council",
                initiative + "/history"));
        Set<String> seen = new HashSet<>(pending);
        Map<String, String> found = new TreeMap<>();
        String token = client.token(person);
        while (!pending.isEmpty()) {
            String path = pending.remove();
            String page = text(
                    mvc.perform(get(path).with(as.visitor(person))).andReturn().getResponse());
            String call = text(mvc.perform(get("/api" + path).header("Authorization", "Bearer " + token))
                    .andReturn()
                    .getResponse());
            MARK.matcher(page + call).results().forEach(it -> found.putIfAbsent(it.group(), path));
            LINK.matcher(page)
                    .results()
                    .map(it -> it.group(1))
                    .filter(seen::add)
                    .forEach(pending::add);
        }
        return found;
    }

    private static String text(MockHttpServletResponse response) throws Exception {
        assertThat(response.getStatus()).isLessThan(500);
        if (response.getStatus() != 200 || !"application/pdf".equals(response.getContentType())) {
            return response.getContentAsString(StandardCharsets.UTF_8);
        }
        try (PDDocument pdf = Loader.loadPDF(response.getContentAsByteArray())) {
            return new PDFTextStripper().getText(pdf);
        }
    }
}
