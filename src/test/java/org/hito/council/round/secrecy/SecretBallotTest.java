package org.hito.council.round.secrecy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.Round;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Tests secret ballots, and what the database stores about them before and after the vote. */
@HitoTest
@ExtendWith(SendsTwice.class)
class SecretBallotTest {

    private static final String BALLOT = "{\"data\":{\"vote\":\"%s\",\"grounds\":\"%s\"}}";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    RecordCheck records;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Value("${spring.flyway.url}")
    String url;

    @Value("${spring.flyway.user}")
    String ownerName;

    @Value("${spring.flyway.password}")
    String ownerPassword;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Value("${hito.data-dir}")
    Path data;

    @Test
    void noTableLinksASeatToItsVote() {
        SubmittedMilestone council = fixture.council(4, Rules.secretBallot(), List.of());
        UUID secretary = fixture.secretary(council);
        String session = opened(council, secretary, 4);
        UUID round = fixture.last(council).id();
        List<String> words =
                Stream.generate(() -> "Motivo " + UUID.randomUUID()).limit(4).toList();
        List<UUID> members = council.members();

        String page = Answer.of(mvc, 200, get("/rounds/" + round).with(as.visitor(members.get(0))));
        assertThat(page).contains("Quedará constancia de que usted votó, pero nunca del sentido de su voto");
        Answer.of(
                mvc,
                302,
                post("/rounds/" + round + "/ballot")
                        .with(as.visitor(members.get(0)))
                        .with(csrf())
                        .param("vote", "REJECT")
                        .param("grounds", words.get(0)));
        client.ok(members.get(1), put("/api/rounds/" + round + "/ballot"), BALLOT.formatted("ABSTAIN", words.get(3)));
        client.ok(members.get(1), put("/api/rounds/" + round + "/ballot"), BALLOT.formatted("RETURN", words.get(1)));
        String task = task(members.get(2));
        client.refused(409, members.get(2), put(task + "/draft"), BALLOT.formatted("RETURN", words.get(2)));
        Answer.of(
                mvc,
                422,
                post(task.substring("/api".length()))
                        .with(as.visitor(members.get(2)))
                        .with(csrf())
                        .param("vote", "APPROVE_WITH_CONDITIONS")
                        .param("grounds", words.get(2)));
        client.ok(members.get(2), post(task + "/complete"), BALLOT.formatted("RETURN", words.get(2)));

        assertThat(holding(words)).isEmpty();
        String told = client.ok(secretary, get("/api/rounds/" + round), null);
        assertThat(JsonPath.<Boolean>read(told, "$.secret")).isTrue();
        assertThat(JsonPath.<Integer>read(told, "$.tally.cast")).isEqualTo(3);
        assertThat(JsonPath.<Object>read(told, "$.tally.votes")).isEqualTo(java.util.Map.of());
        String audited = client.ok(fixture.person("auditor", "AUDITOR"), get("/api/rounds/" + round), null);
        assertThat(JsonPath.<Object>read(audited, "$.tally.votes")).isEqualTo(java.util.Map.of());
        assertThat(JsonPath.<List<Object>>read(audited, "$.roll[*].ballot")).containsOnlyNulls();
        client.refused(409, secretary, post(session + "/items/1/show-of-hands"), "{\"data\":{\"hands\":[]}}");
        String hands = session.substring("/api".length()) + "/items/1/hands";
        assertThat(Answer.of(mvc, 409, get(hands).with(as.visitor(secretary)))).contains("secret");
        Answer.of(mvc, 409, post(hands).with(as.visitor(secretary)).with(csrf()).param("everybody", "APPROVE"));
        client.refused(409, council.chair(), post(session + "/items/1/count"), null);
        client.refused(409, council.chair(), post("/api/rounds/" + round + "/close"), "{}");
        assertThat(Files.exists(key(round))).isTrue();

        client.ok(members.get(3), put("/api/rounds/" + round + "/ballot"), "{\"data\":{\"vote\":\"APPROVE\"}}");

        Round closed = fixture.last(council);
        assertThat(closed.end().outcome()).isEqualTo(Outcome.RETURNED);
        assertThat(closed.tally().count(Vote.RETURN)).isEqualTo(2);
        assertThat(closed.roll()).isNotEmpty().allMatch(it -> it.voted() && it.ballot() == null);
        assertThat(Files.exists(key(round))).isFalse();
        assertThat(jdbc.sql("SELECT count(*) FROM council_sealed_vote WHERE round = ?")
                        .param(round)
                        .query(Integer.class)
                        .single())
                .isZero();
        assertThat(holding(words.subList(3, 4)))
                .as("what was voted before it was replaced")
                .isEmpty();
        List<String> rows = holding(words);
        assertThat(rows)
                .isNotEmpty()
                .allSatisfy(row -> assertThat(tellsOfAll(row, words) || !names(row, council))
                        .as(row)
                        .isTrue());
        assertThat(records.compare())
                .filteredOn(it -> it.stream().equals("initiative:" + council.initiative()))
                .isEmpty();

        client.ok(secretary, post(session + "/close"), "{}");
        String minutes = client.ok(secretary, get("/api/minutes?session=" + client.id(session)), null);
        assertThat(client.ok(secretary, get("/api/minutes/" + JsonPath.read(minutes, "$.items[0].id")), null))
                .contains(
                        "dos votos por la devolución, uno a favor y uno en contra.",
                        "La votación fue secreta.",
                        words.get(0));
    }

    @Test
    void aRecusalDiscardsTheSeatsVoteAndTheChairCannotBreakATie() {
        SubmittedMilestone council = fixture.council(5, Rules.secretBallot(), List.of());
        opened(council, fixture.secretary(council), 5);
        List<Vote> votes = List.of(Vote.APPROVE, Vote.APPROVE, Vote.REJECT, Vote.REJECT, Vote.APPROVE);
        String round = "/api/rounds/" + fixture.last(council).id();
        fixture.vote(council, 4, votes.get(4));
        client.ok(council.members().get(4), post(round + "/recusals"), "{\"grounds\":\"Mi empresa se beneficia\"}");
        for (int member = 0; member < 4; member++) {
            fixture.vote(council, member, votes.get(member));
        }

        Round closed = fixture.last(council);
        assertThat(closed.tally().cast()).isEqualTo(4);
        assertThat(closed.tally().count(Vote.APPROVE)).isEqualTo(2);
        assertThat(closed.end().outcome()).as("a tie is a tie").isEqualTo(Outcome.RETURNED);
    }

    @Test
    void adjourningDestroysTheSealedVotesAndTheirKey() {
        SubmittedMilestone council = fixture.council(3, Rules.secretBallot(), List.of());
        opened(council, fixture.secretary(council), 3);
        Round round = fixture.last(council);
        fixture.vote(council, 1, Vote.REJECT);
        client.ok(
                council.chair(), post("/api/rounds/" + round.id() + "/adjourn"), "{\"grounds\":\"Falta un estudio\"}");

        assertThat(fixture.last(council).secretVotes()).isNull();
        assertThat(Files.exists(key(round.id()))).isFalse();
        assertThat(jdbc.sql("SELECT count(*) FROM council_sealed_vote WHERE round = ?")
                        .param(round.id())
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void theSessionListsMissingVotersAndMinutesReportUncountedBallotsAsDestroyed() {
        SubmittedMilestone council = fixture.council(7, Rules.secretBallot(), List.of());
        UUID secretary = fixture.secretary(council);
        String session = opened(council, secretary, 5);
        for (int member = 0; member < 4; member++) {
            fixture.vote(council, member, Vote.APPROVE);
        }
        String page = session.substring("/api".length());
        String waiting = Answer.of(mvc, 200, get(page).with(as.visitor(secretary)));
        assertThat(waiting)
                .contains(
                        "Falta el voto de: ",
                        "Si alguien se retiró, registre su salida",
                        "Se puede cerrar cuando termine")
                .doesNotContain("Contar los votos", page + "/close");
        String told = client.ok(secretary, get(session), null);
        assertThat(JsonPath.<List<String>>read(told, "$.agenda[0].awaited"))
                .containsExactlyElementsOf(JsonPath.<List<String>>read(told, "$.attendance[4:5].attends.name"));

        fixture.vote(council, 4, Vote.REJECT);
        client.ok(secretary, post(session + "/attendance"), client.attendance(7, "0", "1"));
        client.ok(secretary, post(session + "/close"), "{}");
        assertThat(minutes(session, secretary))
                .contains("cinco votaron.", "se destruyeron sin abrirse")
                .doesNotContain("cero votos", "abstenciones.", "\"value\":\"0\"");
    }

    private String minutes(String session, UUID reader) {
        String found = client.ok(reader, get("/api/minutes?session=" + client.id(session)), null);
        return client.ok(reader, get("/api/minutes/" + JsonPath.read(found, "$.items[0].id")), null);
    }

    @Test
    void votesThatNobodyCanReadDoNotCount() throws IOException {
        SubmittedMilestone council = fixture.council(3, Rules.secretBallot(), List.of());
        opened(council, fixture.secretary(council), 3);
        UUID round = fixture.last(council).id();
        fixture.vote(council, 0, Vote.APPROVE);
        fixture.vote(council, 1, Vote.APPROVE);
        byte[] right = Files.readAllBytes(key(round));
        Files.delete(key(round));
        assertThatThrownBy(() -> fixture.vote(council, 2, Vote.APPROVE))
                .as("the key may lie on another server")
                .isInstanceOf(StateConflict.class)
                .hasMessageContaining("problem.secret-key-elsewhere");
        Files.write(key(round), new byte[right.length]);
        fixture.vote(council, 2, Vote.APPROVE);

        Round ended = fixture.rounds(council).stream()
                .filter(it -> it.id().equals(round))
                .findFirst()
                .orElseThrow();
        assertThat(ended.end().outcome()).isNull();
        assertThat(ended.tally().cast()).isZero();
        assertThat(fixture.auditEvents(council)).contains("council.secret-votes-unreadable");
    }

    @Test
    void anUnreachedSecretItemBecomesASecretWrittenVoteThatWaitsForAll() {
        SubmittedMilestone council = fixture.council(3, Rules.secretBallot(), List.of());
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, withSecretMatter(secretary, council));
        String seen = client.ok(secretary, get(session), null);
        UUID item = UUID.fromString(JsonPath.<List<String>>read(seen, "$.agenda[?(@.secret == true)].item")
                .get(0));
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        client.ok(secretary, post(session + "/close"), "{}");

        Round round = fixture.last(item);
        assertThat(round.secret()).isTrue();
        String path = "/api/rounds/" + round.id();
        String approve = "{\"data\":{\"vote\":\"APPROVE\"}}";
        client.ok(council.members().get(1), put(path + "/ballot"), approve);
        client.ok(council.members().get(2), put(path + "/ballot"), approve);
        assertThat(fixture.last(item).open())
                .as("two of three decide it, which nobody knows")
                .isTrue();
        client.refused(409, council.chair(), post(path + "/close"), "{}");
        client.ok(council.chair(), put(path + "/ballot"), approve);
        assertThat(fixture.last(item).end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(Answer.of(mvc, 200, get("/rounds/" + round.id()).with(as.visitor(council.chair()))))
                .contains("La votación fue unánime,");
    }

    private ObjectNode withSecretMatter(UUID secretary, SubmittedMilestone council) {
        ObjectNode data = client.filled(secretary, council.body());
        data.putArray("others")
                .addObject()
                .put("title", "Sede de la feria")
                .put("text", "Se pide decidirla")
                .put("secret", true);
        return data;
    }

    @Test
    void aSecretVoteIsRejectedWhenTheRuleDoesNotAllowIt() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        client.refused(
                422, secretary, post("/api/sessions"), "{\"data\":" + withSecretMatter(secretary, council) + "}");
        String session = client.convened(secretary, client.filled(secretary, council.body()));
        assertThat(client.refused(409, secretary, post(session + "/agenda"), inSecret()))
                .contains("no permite votaciones secretas");
    }

    @Test
    void aSecretBallotNeedsNoReason() {
        SubmittedMilestone council = fixture.council(3, Rules.secretBallot(), List.of());
        opened(council, fixture.secretary(council), 3);
        String ballot = "/api/rounds/" + fixture.last(council).id() + "/ballot";
        String task = task(council.chair());
        assertThat(client.ok(council.chair(), get(task + "/form"), null))
                .contains("salvo si aprueba sin condiciones o el voto es secreto");

        client.ok(council.chair(), post(task + "/complete"), "{\"data\":{\"vote\":\"RETURN\"}}");
        client.ok(council.members().get(1), put(ballot), "{\"data\":{\"vote\":\"REJECT\"}}");
        client.ok(council.members().get(2), put(ballot), "{\"data\":{\"vote\":\"ABSTAIN\"}}");

        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.RETURNED);
        assertThat(fixture.last(council).secretGrounds()).isEmpty();
    }

    @Test
    void anIdempotencyKeyStoresNoFingerprintOfABallot() {
        SubmittedMilestone council = fixture.council(3, Rules.secretBallot(), List.of());
        opened(council, fixture.secretary(council), 3);
        String count = "SELECT count(fingerprint) FROM idempotency_key";
        long before = jdbc.sql(count).query(Long.class).single();
        String task = task(council.chair()) + "/complete";
        String page = "/rounds/" + fixture.last(council).id() + "/ballot";

        // A 409 for the second vote would reveal that the first one was different.
        for (String vote : List.of("RETURN", "REJECT")) {
            client.ok(council.chair(), post(task).header("Idempotency-Key", "1"), BALLOT.formatted(vote, ""));
        }
        // One member goes back and changes the vote. The last one double-clicks and closes the round.
        List<String> votes = List.of("REJECT", "RETURN", "RETURN", "RETURN");
        for (int i = 0; i < votes.size(); i++) {
            var voter = as.visitor(council.members().get(1 + i / 2));
            Answer.of(mvc, 302, post(page).with(voter).param("_key", "1").param("vote", votes.get(i)));
        }

        assertThat(fixture.last(council).tally().count(Vote.RETURN)).isEqualTo(3);
        assertThat(jdbc.sql(count).query(Long.class).single()).isLessThanOrEqualTo(before);
    }

    /** Opens a session whose only agenda item is the milestone, with a secret vote among those present. */
    private String opened(SubmittedMilestone council, UUID secretary, int seats) {
        String session = client.convened(secretary, client.filled(secretary, council.body()));
        String arranged = client.ok(secretary, post(session + "/agenda"), inSecret());
        assertThat(JsonPath.<Boolean>read(arranged, "$.agenda[0].secret")).isTrue();
        clock.moveTo(client.planned(session, secretary));
        String[] there = Stream.iterate(0, it -> it + 1)
                .limit(seats)
                .map(String::valueOf)
                .toArray(String[]::new);
        client.ok(
                secretary,
                post(session + "/attendance"),
                client.attendance(council.members().size(), there));
        client.ok(secretary, post(session + "/items/1/open"), null);
        return session;
    }

    private static String inSecret() {
        return "{\"points\":[{\"number\":1,\"secret\":true}]}";
    }

    private String task(UUID member) {
        String tasks = client.ok(member, get("/api/tasks"), null);
        return "/api/tasks/"
                + JsonPath.<List<String>>read(tasks, "$.items[*].id").get(0);
    }

    private Path key(UUID round) {
        return data.resolve("secret-votes").resolve(round + ".key");
    }

    /**
     * Rows of any table that hold one of the texts, in clear or as bytes; the owner of the database reads more than the application.
     */
    private List<String> holding(List<String> texts) {
        String[] patterns = texts.stream()
                .flatMap(it -> Stream.of(it, HexFormat.of().formatHex(it.getBytes(StandardCharsets.UTF_8))))
                .map(it -> "%" + it + "%")
                .toArray(String[]::new);
        SingleConnectionDataSource one = new SingleConnectionDataSource(url, ownerName, ownerPassword, true);
        try {
            JdbcClient owner = JdbcClient.create(one);
            return owner.sql("""
                            SELECT format('%I.%I', schemaname, tablename) FROM pg_tables
                            WHERE schemaname NOT IN ('pg_catalog', 'information_schema')
                            """).query(String.class).list().stream()
                    .flatMap(table -> owner
                            .sql("SELECT '" + table + " ' || t::text FROM " + table + " t WHERE t::text LIKE ANY (?)")
                            .param(patterns)
                            .query(String.class)
                            .list()
                            .stream())
                    .toList();
        } finally {
            one.destroy();
        }
    }

    private static boolean tellsOfAll(String row, List<String> words) {
        return words.subList(0, 3).stream().allMatch(row::contains);
    }

    private static boolean names(String row, SubmittedMilestone council) {
        return Stream.concat(council.members().stream(), council.seats().stream())
                        .map(UUID::toString)
                        .anyMatch(row::contains)
                || row.contains("Entidad");
    }
}
