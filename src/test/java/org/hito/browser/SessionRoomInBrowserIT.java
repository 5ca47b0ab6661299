package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.List;
import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Runs an item of a session from a phone, with few taps and with its details folded away. */
@HitoTest
@ExtendWith(Browsers.class)
@AtDepth(Depth.CI)
class SessionRoomInBrowserIT {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MovableClock clock;

    private SubmittedMilestone council;
    private UUID secretary;
    private String session;

    @BeforeEach
    void begin() {
        council = fixture.council(5);
        secretary = fixture.secretary(council);
        var data = client.filled(secretary, council.body());
        data.putArray("others").addObject().put("title", "Sede de la feria").put("text", "Se pide decidirla");
        session = client.convened(secretary, data).substring("/api".length());
        clock.moveTo(client.planned("/api" + session, secretary));
        client.ok(secretary, post("/api" + session + "/attendance"), client.attendance(5, "0", "1", "2", "3", "4"));
    }

    @Test
    void twoTapsApproveAnItemAndEverybodySeesTheResult() {
        try (Visitor chair = phone(council.chair()).open(session);
                Visitor member = phone(council.members().get(1))) {
            assertThat(chair.text()).doesNotContain("Remove from agenda");
            assertThat(chair.tap("#item-1 .more-actions > summary").text()).contains("Remove from agenda");
            chair.assertNoPageProblems();

            chair.tap("form[action$='/items/1/unanimous-hands'] button").assertNoPageProblems();
            member.open(session);
            chair.tap("form[action$='/items/1/count'] button").assertNoPageProblems();

            assertThat(chair.page.innerText("#result")).contains("Approved", "5 votes");
            member.page.locator("#result").waitFor();
        }
    }

    @Test
    void theArithmeticStaysUnfoldedAndFocusedWhileThePagePolls() {
        client.ok(secretary, post("/api" + session + "/items/1/open"), null);
        String round = "/rounds/" + fixture.last(council).id();
        try (Visitor member = phone(council.members().get(1));
                Visitor minuteTaker = phone(secretary);
                Visitor chair = phone(council.chair())) {
            List<Visitor> readers = List.of(member.open(round), minuteTaker.open(round), chair.open(session));
            for (Visitor reader : readers) {
                assertThat(reader.text()).doesNotContain("more approvals", "There is a quorum when");
                reader.page.locator(".possible summary").press("Enter");
            }

            fixture.vote(council, 2, Vote.APPROVE);

            for (Visitor reader : readers) {
                reader.page.getByText("2 more votes are needed for a decision").waitFor();
                assertThat(reader.text()).contains("With 2 more approvals");
                assertThat(reader.page.locator(".possible summary:focus").count())
                        .isEqualTo(1);
                reader.assertNoPageProblems();
            }
        }
    }

    private Visitor phone(UUID person) {
        return Visitor.withSession(port, Screen.PHONE, as.cookie(person).getValue());
    }
}
