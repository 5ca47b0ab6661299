package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.FrozenText;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.lifecycle.OpenRound;
import org.hito.council.round.matter.OpenItem;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Tests what a round shows to a recused member, to the session's secretary and to its voters. */
@HitoTest
class RoundReadersTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    SessionClient sessions;

    @Autowired
    OpenItem openItem;

    @Autowired
    OpenRound openRound;

    @Autowired
    CouncilCommands councils;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void aRecusedMemberCannotReadTheReasonsOfOthersAfterClosing() {
        SubmittedMilestone council = fixture.council(5);
        UUID recused = council.members().get(4);
        UUID round = fixture.last(council).id();
        fixture.run(recused, () -> councils.recuse(round, "Es mi empresa"));
        for (int member = 0; member < 3; member++) {
            fixture.vote(council, member, Vote.REJECT);
        }

        assertThat(fixture.last(council).open()).isFalse();
        assertThat(read(council.members().get(3), round)).contains("Por estas razones");
        assertThat(read(recused, round)).contains("REJECTED").doesNotContain("Por estas razones", "\"castAt\"");
        assertThat(page(recused, round)).contains("Rechazado").doesNotContain("Por estas razones");
    }

    @Test
    void aRecusalReasonIsShownAfterClosingButNotToOtherRecusedMembers() {
        SubmittedMilestone council = fixture.council(6);
        UUID recused = council.members().get(5);
        UUID round = fixture.last(council).id();
        fixture.run(recused, () -> councils.recuse(round, "Es mi empresa"));
        fixture.run(council.members().get(4), () -> councils.recuse(round, "Es de mi hermana"));

        assertThat(page(council.chair(), round)).contains("Con impedimento").doesNotContain("Es mi empresa");
        assertThat(page(recused, round)).contains("Es mi empresa");

        for (int member = 0; member < 3; member++) {
            fixture.vote(council, member, Vote.REJECT);
        }
        assertThat(fixture.last(council).open()).isFalse();
        assertThat(page(council.chair(), round)).contains("Es mi empresa", "Es de mi hermana");
        assertThat(page(recused, round)).contains("Es mi empresa").doesNotContain("Es de mi hermana");
    }

    @Test
    void aSessionSecretaryReadsOnlyTheRoundsOnItsAgenda() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        UUID item = fixture.strategic(council, "Sede de la feria");
        UUID round = fixture.last(item).id();
        sessions.refused(404, secretary, get("/api/rounds/" + round), null);

        sessions.convened(secretary, council.body());
        UUID later = fixture.last(fixture.strategic(council, "Otra sede")).id();

        assertThat(read(secretary, round)).contains("Sede de la feria");
        assertThat(JsonPath.<List<String>>read(
                        sessions.text(secretary, get("/api/rounds?body=" + council.body())), "$.items[*].id"))
                .contains(round.toString())
                .doesNotContain(later.toString());
        sessions.refused(404, secretary, get("/api/rounds/" + later), null);
        sessions.refused(404, fixture.person("other", "SECRETARY"), get("/api/rounds/" + round), null);
    }

    @Test
    void aSecondCallMovedToASessionRemainsASecondCall() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        assertThat(fixture.last(council).isSecondCall()).isTrue();

        String session = sessions.convened(secretary, council.body());

        assertThat(JsonPath.<Boolean>read(sessions.text(secretary, get(session)), "$.secondCall"))
                .isTrue();
        assertThat(fixture.last(council).isFollowedBySecondCall()).isTrue();
    }

    @Test
    void aVoteInASessionShowsNoDeadline() {
        SubmittedMilestone council = fixture.council(3);
        UUID atSession = fixture.as(
                council.director(),
                () -> community.inTransaction(() -> {
                    UUID item = openItem.execute(new Question(
                            council.body(),
                            MatterType.MOTION,
                            null,
                            null,
                            1,
                            "Sede de la feria",
                            "Un asunto estratégico",
                            List.of(),
                            List.of(),
                            council.director()));
                    openRound.execute(item, true);
                    return item;
                }));

        assertThat(page(council.chair(), fixture.last(council).id())).contains("Abierta hasta");
        assertThat(page(council.chair(), fixture.last(atSession).id()))
                .contains("Sede de la feria")
                .doesNotContain("Abierta hasta");
    }

    @Test
    void frozenTextDropsDuplicateBulletsWithinEachList() {
        assertThat(FrozenText.lines(
                        "Resumen\n• Nueve actores\n\n• Dos mercados\n• Nueve actores\nRiesgos\n• Dos mercados"))
                .containsExactly("Resumen", "• Nueve actores", "• Dos mercados", "Riesgos", "• Dos mercados");
    }

    private String read(UUID reader, UUID round) {
        return sessions.text(reader, get("/api/rounds/" + round));
    }

    private String page(UUID reader, UUID round) {
        return Answer.of(mvc, 200, get("/rounds/" + round).with(as.visitor(reader)));
    }
}
