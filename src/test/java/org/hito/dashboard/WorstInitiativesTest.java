package org.hito.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.BodyKind;
import org.hito.council.rule.CouncilRule;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.Registration;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Pages that show only a few initiatives choose them by status. */
@HitoTest
class WorstInitiativesTest {

    @Autowired
    Community community;

    @Autowired
    Initiatives initiatives;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void anOverdueInitiativeIsShownAlthoughItsNameComesLast() {
        Community.Council council =
                community.council(BodyKind.PROMOTER_COUNCIL, "Consejo " + UUID.randomUUID(), 3, CouncilRule.SIMPLE);
        UUID director = community.person("director", "DIRECTOR");
        for (int i = 1; i <= 9; i++) {
            register(
                    director, council.body(), "Alimentos " + i, calendar.today().plusYears(1));
        }
        register(director, council.body(), "Zapatos", calendar.today().minusMonths(2));

        UUID member = council.members().get(1);
        assertThat(Answer.of(mvc, 200, get("/councils").with(as.visitor(member))))
                .contains("Zapatos", "Alimentos 7")
                .doesNotContain("Alimentos 8");
        String home = Answer.of(mvc, 200, get("/").with(as.visitor(member)));
        int attention = home.indexOf("attention-title");
        assertThat(home.substring(attention, home.indexOf("</section>", attention)))
                .contains("Zapatos")
                .doesNotContain("Alimentos");
    }

    private void register(UUID director, UUID body, String name, LocalDate due) {
        Registration registration = new Registration(
                name, "2710", "Motores", "Antioquia", List.of(due, due, due, due), body, null, null, false);
        community.as(
                director,
                () -> community.inTransaction(() -> initiatives.change(
                        initiatives.register(registration, director).id(), it -> it.enter(Phase.MOBILISATION))));
    }
}
