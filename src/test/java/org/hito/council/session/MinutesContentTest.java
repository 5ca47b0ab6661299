package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesPdfText;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the minutes, their annex and their extracts say about a session that was held through the API. */
@AtDepth(Depth.CI)
class MinutesContentTest extends SessionFixture {

    @Autowired
    MinutesList minutesList;

    @Autowired
    JsonMapper json;

    private UUID substitute;

    @BeforeEach
    void seatCouncil() {
        council = fixture.council(5, Rules.secretWithSubstitutes().withWaitForAllPresent(true), List.of());
        secretary = fixture.secretary(council);
        substitute = fixture.person("substitute", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(4), substitute, calendar.today(), null));
    }

    @Test
    void aFullSessionFitsThreeArchivalPagesInThePrescribedOrder() throws Exception {
        UUID election = proposeElection();
        ObjectNode form = client.filled(secretary, council.body())
                .put("type", "EXTRAORDINARY")
                .put("anyOther", true);
        session = client.convened(secretary, form);
        send(200, member(0), session + "/apologies", "{}");
        send(200, secretary, session + "/items/1/guests", "{'name':'Marta Ruiz, gerente de Telares'}");
        start("ABSENT");
        send(200, secretary, session + "/agenda/approve", "{}");
        openPoint(secretary);
        vote(Vote.APPROVE, member(1), member(2));
        vote(Vote.APPROVE_WITH_CONDITIONS, member(3), substitute);
        send(200, secretary, session + "/items/2/open", "{}");
        for (UUID voter : List.of(member(1), member(2), member(3), substitute)) {
            client.ok(
                    voter,
                    put("/api/rounds/" + fixture.last(election).id() + "/ballot"),
                    "{\"data\":{\"option\":\"%d\"}}".formatted(voter.equals(member(2)) ? 0 : 2));
        }
        send(200, secretary, session + "/items/3/open", "{}");
        send(200, member(3), session + "/remarks", "{'text':'Pido recibir antes los documentos'}");
        String minutes = close(secretary);
        edit(minutes, 1, "La dirección expuso los resultados de la fase.", "Enviar el cronograma");
        approveAndSign(minutes, member(1), secretary);

        byte[] pdf = file(secretary, minutes + "/pdf");
        assertThat(MinutesPdfText.pages(pdf)).isBetween(2, 3);
        assertThat(MinutesPdfText.text(pdf))
                .containsSubsequence(
                        "Acta núm. 1",
                        "Sesión extraordinaria",
                        "Fecha y hora",
                        "Lugar",
                        "Convocatoria",
                        "Presidencia member1 (ad hoc)",
                        "substitute Entidad 5 Suplente de member4",
                        "Con excusa member0 (Entidad 1)",
                        "Invitados Marta Ruiz, gerente de Telares (punto 1)",
                        "estaban presentes cuatro miembros, de un total de cinco; el quórum requerido era de tres.",
                        "Los asistentes aprobaron el siguiente orden del día:",
                        "Punto 1.",
                        "La dirección expuso",
                        "Aprobado con dos votos a favor y dos condicionados, sujeto a",
                        "De cinco miembros habilitados, cuatro estaban presentes y cuatro votaron.",
                        "El quórum era de tres y la mayoría requerida, de tres votos.",
                        "Se eligió a member2",
                        "tres votos por member2",
                        "y un voto en blanco.",
                        "Condiciones y compromisos",
                        "Firmar el convenio Condición 1",
                        "Enviar el cronograma Compromiso 1",
                        "member3 dejó la siguiente constancia",
                        "Agotado el orden del día",
                        "Anexos",
                        "En constancia firman")
                .containsOnlyOnce("dos votos a favor")
                .doesNotContain("abstención", "Votación del punto", "no adoptada");
        for (String path : List.of("/pdf", "/pdf?lang=en", "/annex.pdf", "/extracts/" + council.initiative())) {
            PdfUa.assertArchival(file(secretary, minutes + path));
        }
    }

    @Test
    void theSubstituteWhoAttendedAndDidNotVoteIsNamed() throws Exception {
        openVote();
        vote(Vote.APPROVE, member(0), member(1), member(2), member(3));
        String minutes = close(member(0));

        assertThat(text(minutes)).contains("substitute (suplente de member4) estuvo presente y no votó.");
        assertThat(MinutesPdfText.text(file(secretary, minutes + "/annex.pdf")))
                .contains("Entidad 5 substitute (suplente de member4) Sin emitir");
    }

    @Test
    void aRecusedMemberIsNotCountedAsEligibleAndCannotReadTheExtract() {
        openVote();
        fixture.run(member(3), () -> councils.recuse(fixture.last(council).id(), "Somos proveedores"));
        vote(Vote.APPROVE, member(0), member(1), member(2), substitute);
        String minutes = close(member(0));
        approveAndSign(minutes, member(0), secretary);

        assertThat(text(minutes))
                .contains("member3 (Entidad 4) declaró un impedimento", "De cuatro miembros habilitados");
        client.refused(403, member(3), get(minutes + "/extracts/" + council.initiative()), null);
    }

    @Test
    void anAbstentionIsNotABlankVote() {
        openVote();
        vote(Vote.APPROVE, member(0), member(1), member(2));
        vote(Vote.ABSTAIN, member(3), substitute);
        String minutes = close(member(0));

        assertThat(text(minutes))
                .contains(
                        "Aprobado con tres votos a favor y dos abstenciones.",
                        "Se abstuvieron member3 y substitute",
                        "la mayoría requerida, de dos votos.")
                .doesNotContain("blanco");
        assertThat(text(minutes + "?lang=en"))
                .contains("Approved with three votes in favour and two abstentions.")
                .doesNotContainIgnoringCase("blank");
    }

    @ParameterizedTest
    @CsvSource({
        "APPROVE, Aprobado con tres votos a favor",
        "RETURN, Devuelto para ajustes con tres votos por la devolución",
        "REJECT, Rechazado con tres votos en contra"
    })
    void aProposedConditionIsRecordedEvenIfNotAdopted(Vote majority, String decision) {
        openVote();
        vote(Vote.APPROVE_WITH_CONDITIONS, member(3));
        vote(majority, member(0), member(1), member(2));

        assertThat(text(close(member(0))))
                .contains(
                        decision + " y uno condicionado.",
                        "Condición propuesta por member3 y no adoptada: Firmar el convenio.",
                        "No se registraron condiciones ni compromisos.");
    }

    @Test
    void aConditionFromASecretBallotIsRecordedWithoutItsAuthor() {
        session = client.convened(secretary, council.body());
        send(200, secretary, session + "/agenda", "{'points':[{'number':1,'secret':true}]}");
        start("IN_PERSON");
        openPoint(secretary);
        vote(Vote.APPROVE_WITH_CONDITIONS, member(3));
        vote(Vote.APPROVE, member(0), member(1), member(2), substitute);

        assertThat(text(close(member(0))))
                .contains("Condición propuesta en un voto secreto y no adoptada: Firmar el convenio.")
                .doesNotContain("propuesta por", "Votaron a favor");
        assertThat(fixture.last(council).proposedConditions()).hasSize(1);
    }

    @Test
    void aTieThatTheChairBrokeIsExplained() {
        openVote();
        vote(Vote.APPROVE, member(0), member(1));
        vote(Vote.REJECT, member(2), member(3));

        assertThat(text(close(member(0))))
                .contains(
                        "Aprobado con dos votos a favor y dos en contra. El voto de la presidencia dirimió el empate.");
    }

    @Test
    void theApprovalOfTheAgendaIsStatedOnlyOnceItIsRecorded() {
        openVote();
        send(403, member(2), session + "/agenda/approve", "{}");
        String minutes = close(member(0));
        edit(minutes, 1, "Hubo debate.", "Enviar la carta");
        assertThat(text(minutes))
                .contains("Sesión ordinaria", "El orden del día fue el siguiente")
                .doesNotContain("aprobaron");

        send(403, member(2), minutes + "/formalities", "{'agendaApproved':true}");
        send(422, secretary, minutes + "/formalities", "{'type':'URGENT'}");
        Answer.of(
                mvc,
                302,
                post(minutes.replace("/api", "") + "/formalities")
                        .param("type", "EXTRAORDINARY")
                        .param("agendaApproved", "true")
                        .with(as.visitor(secretary)));
        assertThat(text(minutes))
                .contains("Sesión extraordinaria", "Los asistentes aprobaron", "Hubo debate.", "Enviar la carta");
        assertThat(page(secretary, minutes + "/draft"))
                .contains("value=\"EXTRAORDINARY\" selected", "value=\"true\" selected");
        approveAndSign(minutes, member(0), secretary);
        send(409, secretary, minutes + "/formalities", "{'agendaApproved':false}");
    }

    @Test
    void formalitiesThatWereChangedInTheDatabaseRaiseAnAlarm() {
        session = client.convened(secretary, council.body());
        String update = "UPDATE council_session SET type = ?, agenda_approved = ? WHERE id = ?";
        try {
            jdbc.sql(update).params("EXTRAORDINARY", true, client.id(session)).update();
            assertThat(differences()).hasSize(2);
        } finally {
            jdbc.sql(update).params("ORDINARY", null, client.id(session)).update();
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void aTeamReadsOnlyTheSignedExtractAboutItsInitiative() throws Exception {
        proposeElection();
        openVote();
        vote(Vote.APPROVE_WITH_CONDITIONS, member(0), member(1), member(2));
        String minutes = close(member(0));
        edit(minutes, 1, "Debate propio.", "Tarea propia");
        edit(minutes, 2, "Debate ajeno.", "Tarea ajena");
        String extract = minutes + "/extracts/" + council.initiative();
        client.refused(404, council.director(), get(extract), null);
        approveAndSign(minutes, member(0), secretary);

        assertThat(MinutesPdfText.text(file(council.director(), extract)))
                .contains("Extracto", "Verificación del quórum", "Debate propio.", "Firmar el convenio", "Tarea propia")
                .doesNotContain("ajen", "Elección");
        assertThat(page(council.director(), "/rounds/" + fixture.last(council).id()))
                .contains(extract.replace("/api", ""));
        client.refused(404, council.director(), get(minutes + "/pdf"), null);
        client.refused(404, council.director(), get(minutes + "/annex.pdf"), null);
        SubmittedMilestone other = fixture.council(3);
        client.refused(404, other.director(), get(extract), null);
        client.refused(404, other.director(), get(minutes + "/extracts/" + other.initiative()), null);
    }

    @Test
    void aRecusedMemberReadsTheOtherPointsOfTheMinutesAndOfTheAnnex() throws Exception {
        UUID other = fixture.strategic(council, "Sede de la feria");
        session = client.convened(secretary, council.body());
        start("IN_PERSON");
        int closed = JsonPath.<List<String>>read(text(session), "$.agenda[*].item")
                        .indexOf(council.item().toString())
                + 1;
        send(200, secretary, session + "/items/" + (3 - closed) + "/open", "{}");
        approve(other, "Razón abierta", member(0), member(1), member(2), member(3), substitute);
        send(200, secretary, session + "/items/" + closed + "/open", "{}");
        fixture.run(member(3), () -> councils.recuse(fixture.last(council).id(), "Somos proveedores"));
        approve(council.item(), "Razón reservada", member(0), member(1), member(2), substitute);
        String minutes = close(member(0));

        edit(minutes, closed, "Hubo debate.", "Enviar la carta");
        approveAndSign(minutes, member(0), secretary);

        assertThat(MinutesPdfText.text(file(member(3), minutes + "/pdf")))
                .contains("Sede de la feria", "Extracto")
                .doesNotContain("Hubo debate.", "Enviar la carta");
        assertThat(List.of(
                        client.text(member(3), get(minutes)),
                        page(member(3), minutes),
                        MinutesPdfText.text(file(member(3), minutes + "/annex.pdf"))))
                .allSatisfy(it ->
                        assertThat(it).contains("abierta", "Este extracto").doesNotContain("reservada"));
        assertThat(client.text(member(1), get(minutes))).contains("Hubo debate.");
        assertThat(MinutesPdfText.text(file(member(1), minutes + "/annex.pdf"))).contains("reservada");
        List<UUID> round = List.of(fixture.last(other).id());
        assertThat(fixture.as(member(3), () -> minutesList.ofRounds(round))).isEmpty();
        assertThat(fixture.as(member(1), () -> minutesList.ofRounds(round))).hasSize(1);
    }

    @Test
    void aSubstituteAttendsOnlineAndTheMinutesHaveBothStatements() {
        session = client.convened(secretary, council.body());
        clock.moveTo(client.planned(session, secretary));
        String attendance = client.attendance(5, "0", "1", "2", "3").replace("ABSENT", "SUBSTITUTE_REMOTE");
        send(200, secretary, session + "/attendance", attendance);

        assertThat(read("$.attendance[4].mode")).isEqualTo("SUBSTITUTE_REMOTE");
        assertThat(read("$.attendance[4].stays[0].mode")).isEqualTo("SUBSTITUTE_REMOTE");
        assertThat(read("$.attendance[4].now")).isEqualTo("SUBSTITUTE_REMOTE");
        assertThat(page(secretary, session)).contains("value=\"SUBSTITUTE_REMOTE\" selected");
        assertThat(text(close(secretary)))
                .contains("Suplente de member4, virtual", "El quórum se mantuvo durante toda", "verificó la identidad");
        assertThat(differences()).isEmpty();
    }

    @Test
    void aStatementTypedByTheSecretaryIsAttributedToTheMember() {
        session = client.convened(secretary, council.body());
        start("IN_PERSON");
        String remark = "{'text':'Me opongo','member':'%s'}";

        send(403, member(1), session + "/remarks", remark.formatted(username(member(2))));
        send(422, secretary, session + "/remarks", remark.formatted(username(member(4))));
        send(200, secretary, session + "/remarks", remark.formatted(username(member(2))));

        assertThat(page(secretary, session)).contains("member2 (transcribió secretary)", "id=\"remark-member\"");
        assertThat(text(close(secretary)))
                .contains("member2 dejó la siguiente constancia, que transcribió secretary: Me opongo.");
    }

    @Test
    void signingWithTrueStoresTheDefaultStatement() {
        openVote();
        String minutes = close(member(0));
        send(200, member(0), minutes + "/approve", "{}");

        assertThat(JsonPath.<String>read(sign(200, member(0), minutes, "true"), "$.signatures[0].statement"))
                .isEqualTo("En constancia firmo la presente acta.");
    }

    @Test
    void theAnnexDoesNotCountAnAbsentSeatAsNotCast() {
        session = client.convened(secretary, council.body());
        start("ABSENT");
        openPoint(secretary);
        vote(Vote.APPROVE, member(1), member(2), member(3));

        assertThat(JsonPath.<List<String>>read(
                        text(close(member(1))), "$.text.annex[*].facts[?(@.label in ['Sin emitir', 'Ausente'])].value"))
                .containsExactly("1", "1");
    }

    @Test
    void membersAreNotifiedOfANewRule() {
        client.ok(
                council.admin(),
                put("/api/bodies/" + council.body() + "/settings"),
                json.writeValueAsString(CouncilRule.SIMPLE));

        assertThat(List.of(member(0), member(2)))
                .allSatisfy(it -> assertThat(page(it, "/inbox")).contains("cambió la regla de votación"));
    }

    @Test
    void conditionsAndTheMinutesOfAWrittenVoteKeepTheFormerNameOfTheCouncil() {
        vote(Vote.APPROVE_WITH_CONDITIONS, member(0), member(1), member(2));
        clock.advance(Duration.ofMinutes(1));
        send(200, council.admin(), "/api/bodies/" + council.body() + "/rename", "{'name':'Nuevo nombre'}");

        assertThat(client.text(council.director(), get("/api/conditions")))
                .contains("Firmar el convenio")
                .doesNotContain("Nuevo nombre");
        assertThat(send(
                        201,
                        member(0),
                        "/api/minutes/votes/" + fixture.last(council).id(),
                        "{}"))
                .doesNotContain("Nuevo nombre");
    }

    private void approve(UUID item, String grounds, UUID... voters) {
        for (UUID voter : voters) {
            client.ok(
                    voter,
                    put("/api/rounds/" + fixture.last(item).id() + "/ballot"),
                    "{\"data\":{\"vote\":\"APPROVE\",\"grounds\":\"%s\"}}".formatted(grounds));
        }
    }

    private UUID proposeElection() {
        clock.advance(Duration.ofMinutes(1));
        String question = """
                {'data':{'title':'Elección de la presidencia','text':'Elegir a quien presidirá el Consejo.','about':'CHAIR',
                 'candidates':['%s','%s'],'from':'%s','by':'MOST_VOTES','tie':'NOBODY','way':'SESSION','ballot':'OPEN'}}
                """.formatted(
                council.seats().get(1), council.seats().get(2), calendar.today().plusDays(30));
        return UUID.fromString(
                JsonPath.read(send(201, secretary, "/api/bodies/" + council.body() + "/choices", question), "$.item"));
    }

    private void openVote() {
        session = client.convened(secretary, council.body());
        start("IN_PERSON");
        openPoint(secretary);
    }

    private void start(String chair) {
        clock.moveTo(client.planned(session, secretary));
        send(
                200,
                secretary,
                session + "/attendance",
                Stream.of(chair, "IN_PERSON", "IN_PERSON", "REMOTE", "SUBSTITUTE")
                        .map("{'mode':'%s'}"::formatted)
                        .collect(Collectors.joining(",", "{'data':{'seats':[", "]}}")));
    }

    private void vote(Vote vote, UUID... voters) {
        for (UUID voter : voters) {
            fixture.run(voter, () -> fixture.cast(fixture.last(council).id(), vote));
        }
    }

    private void edit(String minutes, int point, String discussion, String task) {
        String title = JsonPath.read(text(minutes + "/draft"), "$.points[" + (point - 1) + "].title");
        send(
                200,
                secretary,
                minutes + "/points/" + point,
                "{'data':{'title':'%s','discussed':'%s','tasks':[{'text':'%s','name':'Marta Ruiz','until':'%s'}]}}"
                        .formatted(title, discussion, task, calendar.today().plusDays(20)));
    }

    private String text(String path) {
        return client.text(secretary, get(path));
    }

    private byte[] file(UUID person, String apiPath) throws Exception {
        return mvc.perform(get(apiPath.replace("/api", "")).with(as.visitor(person)))
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
    }
}
