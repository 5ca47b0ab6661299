package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.CouncilRule;
import org.hito.identity.People;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.test.web.servlet.MockMvc;

/** A convened session of five members with one milestone, driven through the API. Each call takes a minute. */
@HitoTest
abstract class SessionFixture {

    private static final String PASSWORD = "correct horse battery";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CouncilCommands councils;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    @Autowired
    People people;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    SubmittedMilestone council;
    UUID secretary;
    String session;
    Instant planned;

    void convene(CouncilRule rule) {
        council = fixture.council(5, rule, List.of());
        secretary = fixture.secretary(council);
        session = client.convened(secretary, council.body());
        planned = client.planned(session, secretary);
    }

    void begin(String... present) {
        convene(CouncilRule.SIMPLE);
        clock.moveTo(planned);
        attend(secretary, present);
    }

    String send(int status, UUID person, String path, String body) {
        String answer = client.refused(status, person, post(path), body.replace("'", "\""));
        clock.advance(Duration.ofMinutes(1));
        return answer;
    }

    void attend(UUID by, String... present) {
        send(200, by, session + "/attendance", client.attendance(5, present));
    }

    void name(int status, UUID by, String office, UUID person) {
        send(status, by, session + "/officers", "{'%s':'%s'}".formatted(office, username(person)));
    }

    /** Returns the path of the round. */
    String openPoint(UUID by) {
        send(200, by, session + "/items/1/open", "{}");
        return "/api/rounds/" + fixture.last(council).id();
    }

    /** Returns the path of the minutes. */
    String close(UUID by) {
        send(200, by, session + "/close", "{}");
        return "/api/minutes/"
                + jdbc.sql("SELECT id FROM council_minutes WHERE session = ?")
                        .param(client.id(session))
                        .query(UUID.class)
                        .single();
    }

    void approveAndSign(String minutes, UUID chair, UUID second) {
        send(200, chair, minutes + "/approve", "{}");
        sign(200, chair, minutes);
        assertThat(JsonPath.<String>read(sign(200, second, minutes), "$.status"))
                .isEqualTo("SIGNED");
        assertThat(differences()).isEmpty();
    }

    String sign(int status, UUID person, String minutes) {
        return sign(status, person, minutes, "'Conforme'");
    }

    /** @param statement a JSON value */
    String sign(int status, UUID person, String minutes, String statement) {
        jdbc.sql("UPDATE person SET password_hash = ? WHERE id = ?")
                .params(new BCryptPasswordEncoder(4).encode(PASSWORD), person)
                .update();
        return send(
                status,
                person,
                minutes + "/signatures",
                "{'password':'" + PASSWORD + "','statement':" + statement + "}");
    }

    void changeAccount(UUID person, String change) {
        client.ok(council.admin(), patch("/api/people/" + person), change.replace("'", "\""));
    }

    UUID member(int index) {
        return council.members().get(index);
    }

    String username(UUID person) {
        return people.find(person).orElseThrow().username();
    }

    Object read(String path) {
        return JsonPath.read(client.text(member(4), get(session)), path);
    }

    String page(UUID person, String apiPath) {
        return Answer.of(mvc, 200, get(apiPath.replace("/api", "")).with(as.visitor(person)));
    }

    List<Difference> differences() {
        Set<String> streams = Set.of("body:" + council.body(), "initiative:" + council.initiative());
        return records.compare().stream()
                .filter(it -> streams.contains(it.stream()))
                .toList();
    }
}
