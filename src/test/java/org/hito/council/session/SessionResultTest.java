package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import org.hito.council.rule.Vote;
import org.junit.jupiter.api.Test;

/** Checks what a session's page says about a vote, while it is open and after the count. */
class SessionResultTest extends SessionFixture {

    private static final String VERDICT = "El consejo lo aprobó con condiciones. 1 voto a favor, 2 condicionados";
    private static final String CONDITION = "Firmar el convenio";

    @Test
    void theResultStaysInViewUntilTheNextItemAndThenInTheAgenda() throws Exception {
        council = fixture.council(5);
        secretary = fixture.secretary(council);
        var data = client.filled(secretary, council.body());
        data.putArray("others").addObject().put("title", "Informe").put("heard", true);
        session = client.convened(secretary, data);
        send(200, member(4), session + "/items/1/recusals", "{'grounds':'Mi entidad es parte'}");
        clock.moveTo(client.planned(session, secretary));
        attend(secretary, "0", "1", "2", "4");
        openPoint(secretary);
        fixture.vote(council, 1, Vote.APPROVE_WITH_CONDITIONS);
        fixture.vote(council, 2, Vote.APPROVE_WITH_CONDITIONS);
        send(200, secretary, session + "/items/1/unanimous-hands", "{}");

        Object notice = mvc.perform(
                        post(session.replace("/api", "") + "/items/1/count").with(as.visitor(secretary)))
                .andReturn()
                .getFlashMap()
                .get("notice");

        assertThat(notice).asString().contains(VERDICT);
        assertThat(page(secretary, session + "/now")).contains("Resultado del punto 1", VERDICT, CONDITION);
        assertThat(page(member(2), session + "/now")).contains("Resultado del punto 1", VERDICT, CONDITION);
        assertThat(page(member(4), session)).contains("Resultado del punto 1").doesNotContain(CONDITION);

        for (String step : List.of("open", "count")) {
            send(200, secretary, session + "/items/2/" + step, "{}");
            assertThat(page(member(2), session)).contains(VERDICT, CONDITION).doesNotContain("Resultado del punto");
        }
    }

    @Test
    void onlyMissingPeopleAreCalledALackOfQuorum() {
        begin("0", "1", "2", "3");
        String round = openPoint(secretary);

        for (String path : List.of(session, round)) {
            assertThat(page(member(1), path))
                    .contains("Faltan 3 votos para poder decidir.")
                    .doesNotContain("votos para el quórum");
        }

        attend(secretary, "0", "1");

        assertThat(page(member(1), session)).contains("Falta 1 asistente para el quórum.");
    }
}
