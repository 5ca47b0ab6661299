package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.hito.council.rule.BallotsShown;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.testing.Answer;
import org.hito.testing.Depth;
import org.hito.testing.PdfText;
import org.hito.testing.PdfUa;
import org.junit.jupiter.api.Test;

class ProjectorTest extends SessionFixture {

    private static final String SUMMARY = "Resumen para el consejo";
    private static final String CONDITION = "Firmar el convenio";
    private static final String GUEST = "Marta Invitada";
    private static final String GROUNDS = "Razones reservadas";

    @Test
    void followsAPointFromTheAgendaToItsResult() {
        convene(CouncilRule.SIMPLE);
        assertThat(wall(secretary)).contains("Orden del día", "Sesión convocada", "1. M1 Actores movilizados");
        send(409, secretary, session + "/items/1/present", "{}");
        clock.moveTo(planned);
        attend(secretary, "0", "1");
        assertThat(wall(secretary)).contains("No hay quórum: 2 de 5 presentes, y se necesitan 3.");
        attend(secretary, "0", "1", "2", "3");
        assertThat(wall(secretary)).contains("Hay quórum: 4 de 5 presentes.").doesNotContain(SUMMARY);

        send(403, member(1), session + "/items/1/present", "{}");
        send(200, secretary, session + "/items/1/present", "{}");
        assertThat(read("$.agenda[0].status")).isEqualTo("WAITING");
        assertThat(wall(secretary)).contains(SUMMARY).doesNotContain("votado");

        String round = openPoint(secretary);
        vote(round, 0);
        assertThat(wall(secretary)).contains("1 de 4 ha votado", SUMMARY);
        vote(round, 1);
        vote(round, 2);
        assertThat(wall(secretary)).contains("Aprobado con condiciones", "Aprobar con condiciones 3", CONDITION);

        send(200, secretary, session + "/agenda/present", "{}");
        assertThat(wall(secretary))
                .contains("Orden del día", "Aprobado con condiciones")
                .doesNotContain(CONDITION);
        assertThat(differences()).isEmpty();
    }

    @Test
    void isOnlyForTheOfficersAndItsPdfForReadersOfTheDocuments() throws Exception {
        begin("0", "1", "2", "3", "4");
        String page = session.replace("/api", "") + "/projector";
        String slides = "/api/items/" + council.item() + "/slides.pdf";
        UUID stranger = fixture.person("stranger", "DIRECTOR");
        send(200, member(3), session + "/items/1/recusals", "{'grounds':'Somos proveedores'}");

        Answer.of(mvc, 403, get(page).with(as.visitor(member(1))));
        Answer.of(mvc, 404, get(page).with(as.visitor(stranger)));
        client.refused(403, member(3), get(slides), null);
        client.refused(404, stranger, get(slides), null);
        byte[] pdf = mvc.perform(get(slides).header("Authorization", "Bearer " + client.token(council.director())))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        PdfUa.assertConforms(pdf);
        assertThat(PdfText.withinPages(pdf)).contains(SUMMARY);
    }

    @Test
    void theChairIsAskedAgainWhenTheRoomChanges() {
        begin("0", "1", "2", "3", "4");
        send(200, member(3), session + "/items/1/recusals", "{'grounds':'Somos proveedores'}");
        String clear = session + "/items/1/clear-room";
        send(409, member(0), clear, "{}");
        send(200, secretary, session + "/items/1/present", "{}");
        assertThat(page(member(0), session)).contains("con impedimento en este punto", "Confirmar y proyectar");
        assertThat(page(member(1), session)).doesNotContain("con impedimento en este punto", "/projector");

        send(403, secretary, clear, "{}");
        send(409, member(0), clear, "{'people':'Otra persona'}");
        send(200, member(0), clear, "{}");
        assertThat(wall(secretary)).contains(SUMMARY);

        attend(secretary, "0", "1", "2", "4");
        attend(secretary, "0", "1", "2", "3", "4");
        assertThat(wall(secretary)).doesNotContain(SUMMARY);
        send(200, member(0), clear, "{}");
        send(200, secretary, session + "/agenda/present", "{}");
        send(200, secretary, session + "/items/1/present", "{}");
        assertThat(wall(secretary)).doesNotContain(SUMMARY);
        assertThat(differences()).isEmpty();
    }

    @Test
    void theGuestOfOnePointKeepsTheOthersToTheirTitles() {
        convene(CouncilRule.SIMPLE);
        send(200, secretary, session + "/items", "{'title':'Salario','text':'Se propone una cifra.'}");
        clock.moveTo(planned);
        attend(secretary, "0", "1", "2", "3", "4");
        send(200, secretary, session + "/items/1/guests", "{'name':'%s'}".formatted(GUEST));
        send(200, secretary, session + "/items/2/present", "{}");

        assertThat(wall(secretary)).contains("Salario").doesNotContain("una cifra");
        assertThat(page(member(0), session)).contains(GUEST + ", con invitación a otro punto, no está en la sala");
        send(200, member(0), session + "/items/2/clear-room", "{}");
        assertThat(wall(secretary)).contains("una cifra");
        assertThat(page(secretary, session + "/projector")).contains("data-guarded=\"true\"");
    }

    @Test
    void seededSessionsProjectNothingThatTheRoomMayNotRead() {
        for (int seed = 0; seed < Depth.of(3, 12, 200); seed++) {
            new Sitting(new Random(new Random(seed).nextLong()), "seed " + seed).run();
        }
    }

    /** A session of one point with random recusals, guests and ballots. It knows by itself what the wall may show. */
    private final class Sitting {

        private final Random random;
        private final String name;
        private final boolean secret;
        private final BallotsShown shown;
        private final Set<Integer> recused = new HashSet<>();
        private boolean unconfirmed;
        private int votes;

        Sitting(Random random, String name) {
            this.random = random;
            this.name = name;
            secret = random.nextInt(3) == 0;
            shown = BallotsShown.values()[random.nextInt(3)];
        }

        void run() {
            convene(secret ? Rules.secretBallot() : Rules.shown(shown));
            if (secret) {
                send(200, secretary, session + "/agenda", "{'points':[{'number':1,'secret':true}]}");
            }
            clock.moveTo(planned);
            attend(secretary, "0", "1", "2", "3", "4");
            disturb(session + "/items/1");
            send(200, secretary, session + "/items/1/present", "{}");
            check();
            confirm();
            String round = openPoint(secretary);
            assertThat(fixture.last(council).secret()).isEqualTo(secret);
            for (int voter = 4; voter >= 0 && fixture.last(council).open(); voter--) {
                if (votes == 0) {
                    disturb(round);
                }
                if (!recused.contains(voter)) {
                    vote(round, voter);
                    votes++;
                }
                check();
                confirm();
            }
        }

        private void disturb(String matter) {
            int member = random.nextInt(8);
            if (member < 5 && recused.isEmpty()) {
                send(200, member(member), matter + "/recusals", "{'grounds':'%s'}".formatted(GROUNDS));
                recused.add(member);
                unconfirmed = true;
            }
            if (random.nextInt(4) == 0) {
                send(200, secretary, session + "/items/1/guests", "{'name':'%s'}".formatted(GUEST));
                unconfirmed = true;
            }
        }

        private void confirm() {
            if (unconfirmed && random.nextBoolean()) {
                send(200, recused.contains(0) ? secretary : member(0), session + "/items/1/clear-room", "{}");
                unconfirmed = false;
                check();
            }
        }

        private void check() {
            String wall = wall(secretary);
            boolean decided = votes > 0 && !fixture.last(council).open();
            assertThat(wall).as(name).contains("M1 Actores movilizados").doesNotContain(GUEST, GROUNDS, "impedi");
            council.members()
                    .forEach(it -> assertThat(wall)
                            .as(name)
                            .doesNotContain(people.find(it).orElseThrow().displayName()));
            assertThat(wall.contains(SUMMARY)).as(name).isEqualTo(!unconfirmed && !decided);
            boolean counted = !unconfirmed && (decided || (votes > 0 && !secret && shown != BallotsShown.AT_CLOSING));
            assertThat(List.of(wall.contains(CONDITION), wall.contains("con condiciones")))
                    .as(name)
                    .containsOnly(counted);
            if (recused.contains(0)) {
                assertThat(wall(member(0))).as(name).doesNotContain(SUMMARY, CONDITION, "con condiciones");
            } else {
                assertThat(wall(member(0))).as(name).isEqualTo(wall);
            }
        }
    }

    private void vote(String round, int member) {
        client.ok(member(member), put(round + "/ballot"), """
                {"data":{"vote":"APPROVE_WITH_CONDITIONS","grounds":"%s","conditions":[{"text":"%s","due":"%s"}]}}
                """.formatted(
                        GROUNDS, CONDITION, calendar.today().plusDays(30)));
    }

    private String wall(UUID operator) {
        return page(operator, session + "/projector").replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }
}
