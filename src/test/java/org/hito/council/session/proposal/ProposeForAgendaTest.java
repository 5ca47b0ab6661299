package org.hito.council.session.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Rules;
import org.hito.council.session.SessionClient;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests that a matter that is ready for the council reaches the agenda with one click each from the director and the
 * secretary.
 */
@HitoTest
class ProposeForAgendaTest {

    private static final String AHEAD = "/cockpit/council";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void theSecretaryAddsTheDirectorsProposalToTheAgenda() throws Exception {
        SubmittedMilestone council = fixture.council(3, Rules.notice(0), List.of());
        UUID secretary = fixture.secretary(council);
        String propose = AHEAD + "/" + council.item() + "/propose";
        assertThat(page(council.director(), AHEAD))
                .contains("action=\"" + propose + "\"", "No hay sesión convocada", "esa votación se detiene");
        assertThat(page(secretary, AHEAD)).contains("M1 Actores movilizados").doesNotContain(propose);

        assertThat(answer(302, council.director(), post(propose)).getRedirectedUrl())
                .isEqualTo(AHEAD);

        assertThat(page(council.director(), AHEAD)).contains("Lo propuso").doesNotContain(propose);
        assertThat(fixture.auditEvents(council)).contains("council.item-proposed");
        assertThat(page(secretary, "/"))
                .contains("Asuntos propuestos para el próximo orden del día: 1", "/bodies/" + council.body());
        assertThat(page(secretary, "/bodies/" + council.body() + "/sessions/new"))
                .contains("M1 Actores movilizados (lo propone ");

        String session = "/sessions/" + client.id(client.convened(secretary, withoutIt(secretary, council)));
        assertThat(page(secretary, "/")).contains("href=\"" + session);
        assertThat(page(secretary, session)).contains("Propuesto para el orden del día");
        answer(
                302,
                secretary,
                post(session + "/items").param("item", council.item().toString()));

        assertThat(page(secretary, session)).doesNotContain("Propuesto para el orden del día");
        assertThat(page(secretary, "/")).doesNotContain("Asuntos propuestos");
        JsonNode ahead = JsonMapper.shared()
                .readTree(client.ok(council.director(), get("/api/portfolio/councils"), null))
                .get(0);
        assertThat(ahead.path("next").isNull()).isFalse();
        assertThat(ahead.path("waiting")).isEmpty();
        assertThat(ahead.path("agenda").findValuesAsString("item"))
                .containsExactly(council.item().toString());
    }

    @Test
    void anItemThatWaitsForItsSessionIsNotCalledAdjourned() throws Exception {
        SubmittedMilestone council = fixture.council(3, Rules.notice(0), List.of());
        UUID secretary = fixture.secretary(council);
        String round = "/rounds/" + fixture.last(council).id();
        String session = "/sessions/" + client.id(client.convened(secretary, withoutIt(secretary, council)));

        answer(
                302,
                secretary,
                post(session + "/items").param("item", council.item().toString()));

        for (String path : List.of(round, "/bodies/" + council.body())) {
            assertThat(page(council.chair(), path)).contains("Pasa a sesión").doesNotContainPattern("(?i)aplaz(ad|ó)");
        }
        assertThat(page(council.director(), "/initiatives/" + council.initiative()))
                .contains("Se decide en la sesión convocada");
        assertThat(page(council.director(), "/initiatives/" + council.initiative() + "/history"))
                .contains("al orden del día de una sesión")
                .doesNotContain("aplazó");
    }

    @Test
    void theBallotDoesNotCallItsReasonsOptional() throws Exception {
        SubmittedMilestone council = fixture.council(3);

        String ballot = page(council.chair(), "/rounds/" + fixture.last(council).id());
        int label = ballot.indexOf("for=\"f-grounds\"");

        assertThat(ballot.substring(label, ballot.indexOf("</textarea>", label)))
                .contains("Obligatorias, salvo")
                .doesNotContainIgnoringCase("opcional");
    }

    @Test
    void onlyTheTeamProposesAndOnlyOnce() {
        SubmittedMilestone council = fixture.council(3);
        String propose = "/api/items/" + council.item() + "/propose";

        assertThat(client.refused(403, council.chair(), post(propose), null)).contains("su dirección y su profesional");
        client.refused(404, fixture.person("stranger", "DIRECTOR"), post(propose), null);
        client.refused(404, council.director(), post("/api/items/" + UUID.randomUUID() + "/propose"), null);
        client.refused(204, council.director(), post(propose), null);
        assertThat(client.refused(409, council.director(), post(propose), null)).contains("ya está propuesto");
    }

    @Test
    void theProposerCanWithdrawAProposal() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        String withdraw = "/api/items/" + council.item() + "/propose";
        client.refused(409, council.director(), delete(withdraw), null);
        client.refused(204, council.director(), post(withdraw), null);
        client.refused(403, council.chair(), delete(withdraw), null);

        answer(302, council.director(), post(AHEAD + "/" + council.item() + "/withdraw"));

        assertThat(page(council.director(), AHEAD))
                .contains("action=\"" + AHEAD + "/" + council.item() + "/propose\"")
                .doesNotContain("Lo propuso");
        assertThat(fixture.auditEvents(council)).contains("council.proposal-withdrawn");
    }

    /** Returns the form data for a session with a different agenda. */
    private ObjectNode withoutIt(UUID secretary, SubmittedMilestone council) {
        ObjectNode data = client.filled(secretary, council.body());
        data.remove("items");
        data.putArray("others").addObject().put("title", "Elección").put("text", "Se elige la vicepresidencia.");
        return data;
    }

    private String page(UUID person, String path) throws Exception {
        return answer(200, person, get(path)).getContentAsString();
    }

    private MockHttpServletResponse answer(int status, UUID person, MockHttpServletRequestBuilder request)
            throws Exception {
        MockHttpServletResponse response =
                mvc.perform(request.with(as.visitor(person))).andReturn().getResponse();
        response.setCharacterEncoding("UTF-8");
        assertThat(response.getStatus()).as(response.getContentAsString()).isEqualTo(status);
        return response;
    }
}
