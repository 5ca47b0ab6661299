package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.text;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.notification.Mailbox;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/**
 * Checks that every reason in decisions, minutes and mails is by the person named, and that the minutes lack no reason or
 * objection. Each member's words contain her username.
 */
final class OwnWordsInvariant {

    private static final Pattern WORDS = Pattern.compile("Así lo ve \\[([^]]+)] \\d{4,}");

    /** An objection after the minutes were drafted is left out, because approved minutes cannot take it in. */
    private static final String SAID = """
            WITH said AS (
              SELECT round, seat, person, grounds, false AS objection, NULL::timestamptz AS late
              FROM council_ballot WHERE withdrawn_at IS NULL AND round IN (SELECT id FROM council_round WHERE status = 'CLOSED')
              UNION ALL SELECT round, seat, person, grounds, true, CASE WHEN late THEN at END FROM council_objection)
            SELECT s.round, s.person, p.username, p.display_name, r.institution, s.grounds, s.objection,
              (SELECT m.id FROM council_minutes m
               WHERE m.corrects IS NULL AND (s.late IS NULL OR s.late < m.drafted_at) AND (m.round = s.round
                 OR m.session IN (SELECT session FROM council_session_point WHERE round = s.round))) AS minutes
            FROM said s JOIN person p ON p.id = s.person
            JOIN council_round_seat r ON r.round = s.round AND r.seat = s.seat
            WHERE s.grounds LIKE 'Así lo ve [%'
            """;

    private record Said(
            UUID round,
            UUID person,
            String username,
            String displayName,
            String institution,
            String grounds,
            boolean objection,
            @Nullable UUID minutes) {}

    private final Chamber chamber;
    private final ApplicationContext context;
    private final Set<Said> checked = new HashSet<>();

    OwnWordsInvariant(Chamber chamber, ApplicationContext context) {
        this.chamber = chamber;
        this.context = context;
    }

    static String wordsOf(Chamber chamber, String username) {
        return chamber.unique("Así lo ve [" + username + "]");
    }

    void check() {
        List<Said> all =
                context.getBean(JdbcClient.class).sql(SAID).query(Said.class).list();
        for (Said said : all.stream().filter(checked::add).toList()) {
            assertThat(said.grounds()).as("the stored words of %s", said).contains("[" + said.username() + "]");
            if (said.minutes() != null) {
                assertThat(passages(chamber.read("/minutes/" + said.minutes()))
                                .filter(it -> it.contains(said.grounds())))
                        .as("the passages of the minutes with %s", said)
                        .isNotEmpty()
                        .allMatch(it -> it.contains(said.displayName()));
            }
        }
        chamber.all("/rounds").forEach(this::checkDecision);
        context.getBeanProvider(Mailbox.class).ifAvailable(mailbox -> checkMails(mailbox, all));
    }

    private void checkDecision(JsonNode round) {
        for (JsonNode seat : round.path("roll")) {
            quoted(text(seat, "/ballot/grounds"))
                    .forEach(words -> assertThat(words.group(1))
                            .as("the author of the reasons in %s", seat)
                            .isIn(text(seat, "/person"), text(seat, "/ballot/by")));
        }
    }

    /** A mail quotes its own reader, or says whose words they are. A request's mail names nobody. */
    private static void checkMails(Mailbox mailbox, List<Said> all) {
        all.stream().map(it -> List.of(it.person(), it.username())).distinct().forEach(reader -> {
            for (var mail : mailbox.of((UUID) reader.get(0))) {
                String plain = mail.plain();
                quoted(plain)
                        .filter(it -> !it.group(1).equals(reader.get(1)) && !plain.contains("/requests/"))
                        .forEach(words -> assertThat(all)
                                .as("the author of %s in %s", words.group(), plain)
                                .anyMatch(it -> it.username().equals(words.group(1))
                                        && (plain.contains(it.displayName()) || plain.contains(it.institution()))));
            }
        });
    }

    private static Stream<MatchResult> quoted(String text) {
        return WORDS.matcher(text).results();
    }

    /** Each paragraph, and each row of a table as one text. */
    private static Stream<String> passages(JsonNode node) {
        if (node.isString()) {
            return Stream.of(node.asString());
        }
        return node.has("columns")
                ? node.path("rows").valueStream().map(JsonNode::toString)
                : node.valueStream().flatMap(OwnWordsInvariant::passages);
    }
}
