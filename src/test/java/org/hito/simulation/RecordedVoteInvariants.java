package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.council.CouncilAuditEvents;
import org.hito.identity.People;
import org.hito.notification.Mailbox;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that every vote that was recorded for a member is mailed to her, and that no objection disappears. */
final class RecordedVoteInvariants {

    private static final String RECORDED = """
            SELECT person, '/rounds/' || round AS page FROM council_phoned_vote
            UNION SELECT b.person, '/sessions/' || s.id
            FROM council_session s JOIN council_session_point p ON p.session = s.id
            JOIN council_session_hand h ON h.session = s.id AND h.number = p.number
            JOIN council_ballot b ON b.round = p.round AND b.seat = h.seat
            WHERE s.status = 'CLOSED' AND b.way = 'HAND' AND b.withdrawn_at IS NULL AND b.person <> h.recorded_by
            """;

    private record Recorded(UUID person, String page) {}

    private final Chamber chamber;
    private final ApplicationContext context;
    private final JdbcClient jdbc;
    private final Set<Recorded> checked = new HashSet<>();
    private final long earlierObjections;

    RecordedVoteInvariants(Chamber chamber, ApplicationContext context) {
        this.chamber = chamber;
        this.context = context;
        this.jdbc = context.getBean(JdbcClient.class);
        this.earlierObjections = loggedObjections()
                - jdbc.sql("SELECT count(*) FROM council_objection")
                        .query(Long.class)
                        .single();
    }

    void check() {
        assertThat(chamber.all("/rounds").stream()
                        .mapToLong(it -> it.path("objections").size())
                        .sum())
                .as("the objections on the pages of the votes")
                .isEqualTo(loggedObjections() - earlierObjections);
        context.getBeanProvider(Mailbox.class).ifAvailable(this::checkMails);
    }

    private long loggedObjections() {
        return jdbc.sql("SELECT count(*) FROM audit_entry WHERE event IN (?, ?, ?)")
                .params(
                        CouncilAuditEvents.VOTE_PHONED_OBJECTED,
                        CouncilAuditEvents.HAND_OBJECTED,
                        CouncilAuditEvents.VOTE_OBJECTED_LATE)
                .query(Long.class)
                .single();
    }

    /** Nobody can mail a person whose account has been closed. */
    private void checkMails(Mailbox mailbox) {
        List<Recorded> recorded = jdbc.sql(RECORDED).query(Recorded.class).list().stream()
                .filter(checked::add)
                .toList();
        recorded.forEach(it -> mailbox.create(it.person()));
        Set<UUID> reachable = context.getBean(People.class)
                .addressees(recorded.stream().map(Recorded::person).toList())
                .keySet();
        recorded.stream()
                .filter(it -> reachable.contains(it.person()))
                .forEach(vote -> assertThat(mailbox.of(vote.person()))
                        .as("the mail about %s", vote)
                        .anyMatch(it ->
                                it.plain().contains(" registrado") && it.plain().contains(vote.page())));
    }
}
