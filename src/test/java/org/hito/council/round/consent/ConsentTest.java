package org.hito.council.round.consent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.Round;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Tests agenda items that the chair declares approved unless a member objects. */
@HitoTest
@ExtendWith(SendsTwice.class)
class ConsentTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    Community community;

    @Autowired
    CloseRound closeRound;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void matterIsApprovedIfNobodyPresentObjectsInTime() {
        SubmittedMilestone council = fixture.council(5);
        String round = voting(council, fixture.secretary(council), "0", "1", "2", "3");
        client.refused(403, council.members().get(1), post(round + "/consent"), null);
        client.ok(council.members().get(1), put(round + "/ballot"), "{\"data\":{\"vote\":\"APPROVE\"}}");

        String asked = client.ok(council.chair(), post(round + "/consent"), null);
        assertThat(JsonPath.<String>read(asked, "$.consentUntil")).isNotNull();
        client.refused(409, council.chair(), post(round + "/consent"), null);
        client.refused(409, council.members().get(4), post(round + "/consent/objection"), null);
        assertThat(Answer.of(
                        mvc,
                        200,
                        get(round.substring("/api".length()))
                                .with(as.visitor(council.members().get(2)))))
                .contains("si nadie se opone", "/consent/objection");
        clock.advance(Consent.TIME.plusSeconds(1));
        client.refused(409, council.members().get(2), post(round + "/consent/objection"), null);
        community.inTransaction(() -> closeRound.byProcess(council.item()));

        Round closed = fixture.last(council);
        assertThat(closed.end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(closed.tally().count(Vote.APPROVE)).isEqualTo(4);
        assertThat(closed.tally().uncast()).isEqualTo(1);
        assertThat(fixture.auditEvents(council)).contains("council.consent-asked", "council.ballot-by-silence");
    }

    @Test
    void oneObjectionForcesAnOrdinaryVote() {
        SubmittedMilestone council = fixture.council(5);
        String round = voting(council, fixture.secretary(council), "0", "1", "2", "3", "4");
        UUID member = council.members().get(3);

        client.ok(council.chair(), post(round + "/consent"), null);
        assertThat(JsonPath.<List<String>>read(client.ok(member, get(round), null), "$.may"))
                .contains("object-to-consent");
        String objected = client.ok(member, post(round + "/consent/objection"), null);
        assertThat(JsonPath.<String>read(objected, "$.consentUntil")).isNull();
        clock.advance(Consent.TIME.multipliedBy(2));
        client.ok(council.chair(), post(round + "/consent"), null);
        client.ok(member, put(round + "/ballot"), "{\"data\":{\"vote\":\"REJECT\",\"grounds\":\"No hay dinero\"}}");

        assertThat(fixture.last(council).consentUntil()).isNull();
        assertThat(fixture.last(council).open()).isTrue();
        client.refused(409, council.chair(), post(round + "/consent"), null);
        assertThat(fixture.auditEvents(council)).contains("council.consent-refused");
    }

    private String voting(SubmittedMilestone council, UUID secretary, String... present) {
        String session = client.convened(secretary, council.body());
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, present));
        client.ok(secretary, post(session + "/items/1/open"), null);
        return "/api/rounds/" + fixture.last(council).id();
    }
}
