package org.hito.council.session.reminder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.matter.PutToVote;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.notification.MailTest;
import org.hito.notification.Mailbox;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** Tests who may remind the missing voters, who is reminded, and how often. */
@MailTest
class RemindVotersTest {
    private static final String NOTICE = "falta su voto";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    CouncilCommands councils;

    @Autowired
    Community community;

    @Autowired
    PutToVote putToVote;

    @Autowired
    SessionClient sessions;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    Mailbox mailbox;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private SubmittedMilestone council;
    private UUID secretary;
    private String round;

    @BeforeEach
    void submit() {
        api = new Api(mvc, as);
        clock.moveTo(calendar.at(calendar.today().plusDays(1), LocalTime.of(10, 0)));
        council = fixture.council(9, Rules.withSubstitutes(), List.of());
        secretary = fixture.secretary(council);
        round = "/rounds/" + fixture.last(council).id();
    }

    @Test
    void onlyThoseWhoCanStillVoteAreReminded() {
        UUID ofVoter = substitute(1);
        UUID ofRecused = substitute(2);
        UUID ofClosed = substitute(3);
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        round = "/rounds/" + fixture.last(council).id();
        List<UUID> everybody = Stream.concat(council.members().stream(), Stream.of(ofVoter, ofRecused, ofClosed))
                .toList();
        everybody.forEach(mailbox::create);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.run(member(2), () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        api.call(200, council.admin(), "PATCH /api/people/" + member(3), Map.of("enabled", false));
        api.call(
                200,
                secretary,
                "POST /api" + round + "/phoned-votes",
                Map.of("seat", council.seats().get(4), "vote", "APPROVE"));

        remind(200, council.chair());

        List<UUID> missing = List.of(member(5), member(6), member(7), member(8), ofClosed);
        assertThat(everybody.stream().filter(it -> reminderMails(it) > 0)).containsExactlyElementsOf(missing);
        assertThat(jdbc.sql("SELECT split_part(key, '@', 2)::uuid FROM inbox_notice WHERE event = ? AND args LIKE ?")
                        .params("council.voters-reminded", "%" + round + "%")
                        .query(UUID.class)
                        .list())
                .containsExactlyInAnyOrderElementsOf(missing);
    }

    @Test
    void theNoticeGoesWhenTheVoteIsNoLongerMissing() {
        remind(200, secretary);
        assertThat(List.of(member(1), member(2), member(3))).isNotEmpty().allMatch(it -> notices(it) == 1);

        fixture.vote(council, 1, Vote.APPROVE);
        fixture.run(member(2), () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        assertThat(List.of(notices(member(1)), notices(member(2)), notices(member(3))))
                .containsExactly(0L, 0L, 1L);

        api.call(200, council.chair(), "POST /api" + round + "/adjourn", Map.of("grounds", "Falta un informe"));
        assertThat(notices(member(3))).isZero();
        remind(409, secretary);
    }

    @Test
    void oneReminderIsSentEachDayOfTheCommunity() throws Exception {
        mailbox.create(member(1));
        assertThat(api.page(council.chair(), round)).contains(round + "/remind");
        assertThat(mvc.perform(MockMvcRequestBuilders.post(round + "/remind").with(as.visitor(council.chair())))
                        .andReturn()
                        .getResponse()
                        .getRedirectedUrl())
                .isEqualTo(round);

        clock.moveTo(calendar.at(calendar.today(), LocalTime.of(23, 58)));
        assertThat(remind(409, secretary).path("detail").asString()).contains("Hoy ya se envió", "10:0");
        assertThat(api.page(secretary, round)).contains("Último recordatorio").doesNotContain(round + "/remind");

        clock.advance(Duration.ofMinutes(3));
        remind(200, secretary);
        assertThat(notices(member(1))).isEqualTo(1);
        assertThat(reminderMails(member(1))).isEqualTo(2);
    }

    @Test
    void ofTwoOfficersWhoPressAtOnceOneSucceeds() throws Exception {
        CyclicBarrier together = new CyclicBarrier(2);
        List<Callable<Integer>> presses = Stream.of(council.chair(), secretary)
                .<Callable<Integer>>map(it -> () -> {
                    together.await();
                    return api.status(it, "POST /api" + round + "/remind", Map.of());
                })
                .toList();
        try (var threads = Executors.newFixedThreadPool(2)) {
            assertThat(threads.invokeAll(presses).stream().map(Future::resultNow))
                    .containsExactlyInAnyOrder(200, 409);
        }
        assertThat(fixture.auditEvents(council)).containsOnlyOnce("council.voters-reminded");
    }

    @Test
    void onlyAnImpartialOfficerReminds() {
        for (UUID reader : List.of(member(1), council.director(), fixture.person("auditor", "AUDITOR"))) {
            remind(403, reader);
            assertThat(api.page(reader, round)).doesNotContain(round + "/remind");
        }
        remind(404, council.admin());
        remind(404, fixture.council(3).chair());
        fixture.run(council.chair(), () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        remind(403, council.chair());
    }

    @Test
    void thereIsNoReminderInASession() {
        String session = sessions.convened(secretary, council.body());
        clock.moveTo(sessions.planned(session, secretary));
        sessions.ok(
                secretary,
                MockMvcRequestBuilders.post(session + "/attendance"),
                sessions.attendance(9, "0", "1", "2", "3", "4", "5"));
        api.call(200, secretary, "POST " + session + "/items/1/open", Map.of());
        round = "/rounds/" + fixture.last(council).id();

        remind(409, council.chair());
        assertThat(api.page(council.chair(), round)).doesNotContain(round + "/remind");
    }

    @Test
    void aSecretVoteOfTheWholeCommunityTellsNothingNewOfItsVoters() {
        council = fixture.council(3, Rules.secretBallot(), List.of());
        Question question = new Question(
                council.body(),
                MatterType.MOTION,
                null,
                null,
                null,
                1,
                "Sede",
                "Se pide elegir la sede.",
                List.of(),
                List.of(),
                council.director(),
                null,
                null,
                true,
                false);
        UUID id = fixture.last(
                        fixture.as(council.chair(), () -> community.inTransaction(() -> putToVote.execute(question))))
                .id();
        round = "/rounds/" + id;
        fixture.run(member(1), () -> fixture.cast(id, Vote.REJECT));
        JsonNode before = api.get(council.chair(), "/api" + round);

        assertThat(remind(200, council.chair())).isEqualTo(before);
        assertThat(List.of(notices(member(1)), notices(member(2)))).containsExactly(0L, 1L);
        assertThat(jdbc.sql("""
                                SELECT jsonb_object_keys(v.data::jsonb) FROM audit_entry e JOIN audit_value v USING (stream, seq)
                                WHERE e.stream = ? AND e.event = 'council.voters-reminded'
                                """)
                        .param("body:" + council.body())
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder("round", "number", "title");

        fixture.run(member(2), () -> fixture.cast(id, Vote.APPROVE));
        clock.advance(Duration.ofDays(1));
        assertThat(remind(409, council.chair()).path("detail").asString()).contains("nadie más");
    }

    private JsonNode remind(int status, UUID by) {
        return api.call(status, by, "POST /api" + round + "/remind", null);
    }

    private long notices(UUID person) {
        return api.get(person, "/api/notices").findValuesAsString("text").stream()
                .filter(it -> it.contains(NOTICE))
                .count();
    }

    private long reminderMails(UUID person) {
        return mailbox.of(person).stream()
                .filter(it -> it.plain().contains("usted aún no ha votado"))
                .count();
    }

    private UUID substitute(int seat) {
        UUID person = fixture.person("suplente" + seat, null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(seat), person, LocalDate.of(2024, 1, 1), null));
        return person;
    }

    private UUID member(int seat) {
        return council.members().get(seat);
    }
}
