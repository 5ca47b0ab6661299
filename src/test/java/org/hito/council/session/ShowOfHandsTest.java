package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.util.List;
import org.hito.council.round.Ballot;
import org.hito.council.round.Condition;
import org.hito.testing.Answer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

/** Checks that a show of hands gives nobody another's words, and that the minutes have every objection. */
class ShowOfHandsTest extends SessionFixture {

    private static final int RODRIGO = 1;
    private static final int LILIANA = 2;
    private static final String HIS = "Faltan los compradores";
    private static final String HERS = "Faltan los costos";

    private String hands;
    private String round;

    @BeforeEach
    void open() {
        begin("0", "1", "2");
        round = openPoint(secretary);
        hands = session + "/items/1/show-of-hands";
    }

    @Test
    void theSignedMinutesHaveEachMembersReasonAndTheObjectionThatWasCorrected() {
        record(200, "'everybody':'APPROVE','hands':[{},{'vote':'RETURN'},{}],'grounds':'" + HIS + "'");
        Ballot his = ballot(RODRIGO);
        object(LILIANA, "Levanté la mano por devolver");
        assertThat(page(secretary, session + "/items/1/hands")).contains(HIS).doesNotContain("tantas como puestos");
        assertThat(page(secretary, session)).contains("Hay un voto objetado");
        assertThat(page(council.chair(), session))
                .contains("Levanté la mano por devolver", "se contará como está registrado");
        assertThat(page(member(RODRIGO), session)).contains(HIS);

        record(200, "'hands':[{'vote':'APPROVE'},{'vote':'RETURN'},{'vote':'RETURN'}],'grounds':'" + HERS + "'");

        assertThat(ballot(RODRIGO)).isEqualTo(his);
        send(200, secretary, session + "/items/1/count", "{}");
        String minutes = close(secretary);
        approveAndSign(minutes, council.chair(), secretary);
        assertThat(client.text(secretary, get(minutes)))
                .contains("Razones de member1: «" + HIS, "Razones de member2: «" + HERS)
                .contains("member2 (Entidad 3) objetó el registro de su voto a mano alzada: "
                        + "Levanté la mano por devolver. El registro se corrigió.");
    }

    @Test
    void theMinutesSayWhatCameOfEveryOtherObjection() {
        record(200, "'everybody':'APPROVE'");
        object(RODRIGO, "No levanté la mano");
        object(LILIANA, "Yo me abstuve");
        client.ok(member(LILIANA), put(round + "/ballot"), "{\"data\":{\"vote\":\"APPROVE\"}}");
        record(200, "'everybody':'APPROVE'");
        assertThat(record(422, "'hands':[{},{'vote':'NOT_SHOWN'}]")).contains("pero no retirar");
        send(409, secretary, session + "/items/1/count", "{}");
        send(200, council.chair(), session + "/items/1/count", "{}");
        String minutes = close(secretary);
        send(200, council.chair(), round + "/phoned-votes/objection", "{'grounds':'Tampoco fue mi voto'}");

        assertThat(client.text(secretary, get(minutes)))
                .contains(
                        "No levanté la mano. El registro no se cambió.",
                        "Yo me abstuve. Votó personalmente",
                        "Tampoco fue mi voto. El voto sigue contado");
    }

    @Test
    void aSharedTextGoesOnlyToTheTickedRows() {
        String shared = "'hands':[{'vote':'APPROVE'},{'vote':'RETURN'%s},{'vote':'REJECT'}],'grounds':'" + HERS + "'%s";
        assertThat(record(422, shared.formatted("", ""))).contains("sharedBy", "Marque quiénes");
        assertThat(record(422, shared.formatted("", ",'sharedBy':['2']"))).contains("hands[1].grounds");
        assertThat(record(422, shared.formatted("", ",'sharedBy':['0','1','2']")))
                .contains("no corresponde");
        assertThat(record(422, shared.formatted(",'grounds':'" + HIS + "'", ",'sharedBy':['1','2']")))
                .contains("Deje solo uno");
        assertThat(record(422, "'everybody':'APPROVE','grounds':'" + HERS + "'"))
                .contains("no corresponde");
        assertThat(record(422, "'everybody':'RETURN'")).contains("Elija aquí su voto");

        record(200, shared.formatted("", ",'sharedBy':['1','2']"));

        assertThat(List.of(ballot(RODRIGO), ballot(LILIANA)))
                .extracting(Ballot::grounds)
                .containsExactly(HERS, HERS);
        assertThat(ballot(0).grounds()).isNull();
    }

    @Test
    void thePageKeepsEachRowsReasonsAndConditions() {
        String page = session + "/items/1/hands";
        assertThat(page(secretary, page)).doesNotContain("name=\"hands[1].grounds\"", "name=\"hands[1].conditions");
        String due = calendar.today().plusDays(20).toString();

        assertThat(Answer.of(mvc, 200, typed(due).param("_action", "add:hands[1].conditions")))
                .contains("name=\"hands[1].conditions[1].text\"", "Firmar el convenio");
        assertThat(Answer.of(
                        mvc,
                        200,
                        typed(due)
                                .param("_row.hands[1].conditions[0]", "0123456789ab")
                                .param("_action", "remove:hands[1].conditions:0123456789ab")))
                .doesNotContain("Firmar el convenio<");
        assertThat(Answer.of(mvc, 422, typed("2020-01-01"))).contains("f-hands-1-conditions-0-due-error");
        Answer.of(mvc, 302, typed(due));

        assertThat(ballot(RODRIGO).conditions()).extracting(Condition::text).containsExactly("Firmar el convenio");
        assertThat(page(secretary, page)).contains("Firmar el convenio<", due, HIS, HERS);
    }

    private MockHttpServletRequestBuilder typed(String due) {
        return post(session.replace("/api", "") + "/items/1/hands")
                .param("_shown", "hands[0]", "sharedBy")
                .param("hands[1].vote", "APPROVE_WITH_CONDITIONS")
                .param("hands[1].grounds", HIS)
                .param("hands[1].conditions[0].text", "Firmar el convenio")
                .param("hands[1].conditions[0].due", due)
                .param("hands[2].vote", "RETURN")
                .param("hands[2].grounds", HERS)
                .with(as.visitor(secretary))
                .with(csrf());
    }

    private String record(int status, String data) {
        return send(status, secretary, hands, "{'data':{" + data + "}}");
    }

    private void object(int member, String grounds) {
        send(200, member(member), session + "/items/1/objections", "{'grounds':'" + grounds + "'}");
    }

    private Ballot ballot(int seat) {
        return fixture.last(council).roll().get(seat).ballot();
    }
}
