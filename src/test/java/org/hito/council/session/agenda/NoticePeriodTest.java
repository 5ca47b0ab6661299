package org.hito.council.session.agenda;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.HeadCount;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Share;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.node.ObjectNode;

/** Checks that the notice period counts whole working days, and that warnings appear before the invitation is sent. */
@HitoTest
class NoticePeriodTest {

    /** 10:00 of Monday, 3 May 2027, in Bogotá. */
    private static final Instant MONDAY = Instant.parse("2027-05-03T15:00:00Z");

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    NoticePeriod notice;

    @Autowired
    MovableClock clock;

    @Test
    void neitherTheDayOfConveningNorThatOfTheSessionIsCounted() {
        clock.moveTo(MONDAY);
        assertThat(notice.earliest(Rules.notice(1))).isEqualTo("2027-05-05");
        assertThat(notice.earliest(Rules.notice(4)))
                .as("a day off, after four whole ones")
                .isEqualTo("2027-05-08");
        assertThat(notice.firstDay(Rules.notice(4))).as("without the holiday").isEqualTo("2027-05-11");
        assertThat(notice.earliest(Rules.notice(5))).isEqualTo("2027-05-12");
        assertThat(notice.earliest(Rules.notice(0))).as("none is asked for").isEqualTo("2027-05-03");
    }

    @Test
    void aPastDayIsRefusedAndAPastHourAndTooFewSeatsAreWarnings() {
        clock.moveTo(MONDAY);
        SubmittedMilestone council = fixture.council(3, Rules.notice(0), List.of());
        fixture.secretary(council);
        ObjectNode data = client.filled(council.chair(), council.body());
        assertThat(data.path("date").asString()).isEqualTo("2027-05-03");
        String warnings = "/api/sessions/warnings?body=" + council.body();
        assertThat(told(council.chair(), warnings + "&date=2027-05-03&time=09:00"))
                .containsExactly("Las 09:00 de hoy ya pasaron.");
        assertThat(told(council.chair(), warnings + "&date=2027-05-03&time=10:30"))
                .isEmpty();
        client.refused(403, council.members().get(1), get(warnings), null);

        data.put("date", "2027-04-30");
        String refused = client.refused(422, council.chair(), post("/api/sessions"), "{\"data\":" + data + "}");
        assertThat(JsonPath.<List<String>>read(refused, "$.errors[*].field")).containsExactly("date");
        client.convened(council.chair(), data.put("date", "2027-05-03"));

        SubmittedMilestone few =
                fixture.council(3, new CouncilRule("simple", new HeadCount(4), Share.HALF, false, 5), List.of());
        assertThat(told(few.chair(), "/api/sessions/warnings?body=" + few.body()))
                .containsExactly(
                        "La regla exige 4 puestos para el quórum y hay 3 ocupados: la sesión no podría decidir nada.");
    }

    private List<String> told(UUID person, String path) {
        return JsonPath.read(client.ok(person, get(path), null), "$.warnings");
    }
}
