package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Checks that viewing a council vote as of a past date reveals nothing that is hidden from the user today. */
@HitoTest
class RoundOfThePastTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    CouncilCommands councils;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private SubmittedMilestone council;
    private UUID round;
    private String firstDay;

    @BeforeEach
    void oneVotesOnTheFirstDayAndOneOnTheSecond() {
        clock.moveTo(clock.instant());
        council = fixture.council(5);
        round = fixture.last(council).id();
        firstDay = calendar.today().toString();
        fixture.vote(council, 1, Vote.REJECT);
        clock.advance(Duration.ofDays(1));
        fixture.vote(council, 2, Vote.APPROVE);
    }

    @Test
    void pastTallyIsHiddenUntilTheRoundCloses() {
        assertThat(votes(""))
                .as("the count of all who voted")
                .containsEntry("REJECT", 1)
                .containsEntry("APPROVE", 1);
        assertThat(votes(firstDay)).isEmpty();
        assertThat(JsonPath.<Integer>read(read(council.director(), firstDay), "$.tally.cast"))
                .isEqualTo(1);
        assertThat(page(council.director(), "")).contains("is-REJECT");
        assertThat(page(council.director(), firstDay))
                .contains("is-cast", ", pues compararlo con el actual revelaría votos individuales")
                .doesNotContain("is-REJECT");

        fixture.vote(council, 3, Vote.APPROVE);
        fixture.vote(council, 4, Vote.APPROVE);
        assertThat(fixture.last(council).open()).isFalse();
        clock.advance(Duration.ofDays(1));
        assertThat(votes(firstDay)).containsEntry("REJECT", 1).containsEntry("APPROVE", 0);
    }

    @Test
    void recusedMemberCannotReadDocumentsAsOfAnEarlierDate() {
        UUID recused = council.members().get(4);
        assertThat(read(recused, firstDay)).contains("Resumen para el consejo");

        fixture.run(recused, () -> councils.recuse(round, "Es mi empresa"));

        assertThat(read(recused, firstDay)).doesNotContain("Resumen para el consejo");
        assertThat(page(recused, firstDay)).doesNotContain("Resumen para el consejo");
    }

    private Map<String, Integer> votes(String at) {
        return JsonPath.read(read(council.director(), at), "$.tally.votes");
    }

    private String read(UUID reader, String at) {
        return Answer.of(
                mvc, 200, get("/api/rounds/" + round).queryParam("at", at).with(as.person(reader)));
    }

    private String page(UUID reader, String at) {
        return Answer.of(mvc, 200, get("/rounds/" + round).queryParam("at", at).with(as.visitor(reader)));
    }
}
