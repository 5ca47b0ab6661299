package org.hito.council.round.insession;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.ItemDocument;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.MatterHandlers;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.council.rule.TieBreak;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Rows;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Moves matters between written votes and sessions: a written vote is postponed to a session, and a matter that a session
 * did not take up returns to a written vote. Rounds are locked in id order before any change.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class AgendaVoteTransfers {

    /**
     * Most matters are already decided, so the query starts from those without a round and those whose vote is open or
     * adjourned.
     */
    private static final String WAITING = """
            SELECT %s FROM council_item i
            LEFT JOIN LATERAL (SELECT status, resumed_at, in_session FROM council_round WHERE item = i.id
              ORDER BY number DESC LIMIT 1) r ON true
            LEFT JOIN initiative_view n ON n.id = i.initiative
            WHERE i.body = :body AND i.id IN (SELECT item FROM council_round WHERE status = 'OPEN'
                UNION ALL SELECT item FROM council_round WHERE status = 'HELD' AND resumed_at IS NULL
                UNION ALL SELECT its.id FROM council_item its LEFT JOIN council_round any_round ON any_round.item = its.id
                  WHERE any_round.item IS NULL)
              AND NOT EXISTS (SELECT 1 FROM council_session_point p WHERE p.item = i.id AND p.status IN ('WAITING', 'OPEN'))
              AND (n.id IS NULL OR n.status IN ('REGISTERED', 'IN_CREATION', 'OPERATING'))
              AND i.hearing IS DISTINCT FROM 'DONE'
              AND (r.status IS NULL OR (r.status = 'OPEN' AND NOT r.in_session)
                OR (r.status = 'HELD' AND r.resumed_at IS NULL))
            """;

    private static final String OLDEST_FIRST = " ORDER BY i.submitted_at, i.id";

    private final JdbcClient jdbc;
    private final RoundTable rounds;
    private final RoundWriter writer;
    private final RoundAccess access;
    private final RoundProcess process;
    private final PostponedVotes postponedVotes;
    private final Initiatives initiatives;
    private final Bodies bodies;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;
    private final MatterHandlers matters;
    private final CurrentUser currentUser;
    private final InitiativeLocks locks;

    AgendaVoteTransfers(
            JdbcClient jdbc,
            RoundTable rounds,
            RoundWriter writer,
            RoundAccess access,
            RoundProcess process,
            PostponedVotes postponedVotes,
            Initiatives initiatives,
            Bodies bodies,
            CouncilAuditWriter auditLog,
            ApplicationEventPublisher events,
            Clock clock,
            MatterHandlers matters,
            CurrentUser currentUser,
            InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.writer = writer;
        this.access = access;
        this.process = process;
        this.postponedVotes = postponedVotes;
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
        this.matters = matters;
        this.currentUser = currentUser;
        this.locks = locks;
    }

    /** Returns a body's pending matters that are on no agenda, oldest first. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<Item> waiting(UUID body) {
        return jdbc.sql(WAITING.formatted("i.*") + OLDEST_FIRST)
                .param("body", body)
                .query(RoundTable.ITEM)
                .list();
    }

    /** @param running a written vote on it is open */
    public record Titled(UUID id, String title, boolean running, boolean secret) {}

    /** Returns the same matters' ids and titles, for a selection list. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<Titled> titles(UUID body) {
        return jdbc.sql(WAITING.formatted("i.id, i.title, r.status IS NOT DISTINCT FROM 'OPEN' AS running, i.secret")
                        + OLDEST_FIRST)
                .param("body", body)
                .query(Rows.of(Titled.class))
                .list();
    }

    /** Returns the pending matters that concern one of these initiatives. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<Item> waiting(UUID body, Collection<UUID> about) {
        return jdbc.sql(WAITING.formatted("i.*") + " AND i.initiative = ANY (:initiatives)" + OLDEST_FIRST)
                .param("body", body)
                .param("initiatives", about.toArray(UUID[]::new))
                .query(RoundTable.ITEM)
                .list();
    }

    /** In the order of the ids. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<Item> all(List<UUID> ids) {
        return jdbc.sql("SELECT * FROM council_item WHERE id = ANY (:ids) ORDER BY array_position(:ids, id)")
                .param("ids", ids.toArray(UUID[]::new))
                .query(RoundTable.ITEM)
                .list();
    }

    /** The last call did not reach a quorum, so the next one is a second call. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public boolean isSecondCall(UUID item) {
        return rounds.last(item).filter(Round::isFollowedBySecondCall).isPresent();
    }

    /** Sets whether the matter is voted on in secret from its next round on. */
    public void changeSecrecy(UUID id, boolean secret) {
        Item item = rounds.item(id).orElseThrow();
        if (item.secret() == secret) {
            return;
        }
        if (secret && !bodies.get(item.body()).rule().secretBallot()) {
            throw new StateConflict("problem.secret-not-allowed");
        }
        if (secret && item.choice() != null && item.choice().tie() == TieBreak.CHAIR) {
            throw new StateConflict("problem.secret-tie");
        }
        locks.lock(item.initiative());
        jdbc.sql("UPDATE council_item SET secret = ? WHERE id = ?")
                .params(secret, id)
                .update();
        auditLog.madeSecret(item, secret);
    }

    /**
     * Marks a matter as information only: a session notes it without a vote.
     *
     * @param waits whether it is still to be presented, and so carries over if a session does not reach it
     */
    public void markInformational(UUID item, boolean waits) {
        jdbc.sql("UPDATE council_item SET hearing = ? WHERE id = ?")
                .params(waits ? "AHEAD" : "DONE", item)
                .update();
    }

    /** Returns those of the matters that are voted on in secret. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public Set<UUID> secret(Collection<UUID> items) {
        return Set.copyOf(jdbc.sql("SELECT id FROM council_item WHERE secret AND id = ANY (?)")
                .param(items.toArray(UUID[]::new))
                .query(UUID.class)
                .list());
    }

    /** Records that a session has noted an information-only matter. */
    public void markNoted(UUID item) {
        markInformational(item, false);
    }

    /** Returns those of the matters that are information only. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public Set<UUID> informational(Collection<UUID> items) {
        return Set.copyOf(jdbc.sql("SELECT id FROM council_item WHERE hearing IS NOT NULL AND id = ANY (?)")
                .param(items.toArray(UUID[]::new))
                .query(UUID.class)
                .list());
    }

    /** Adds a document to those that members read for the matter. */
    public void addDocument(UUID item, ItemDocument itemDocument) {
        jdbc.sql(
                        "UPDATE council_item SET papers = (papers::jsonb || jsonb_build_object('name', ?, 'href', ?, 'sha256', ?))::text WHERE id = ?")
                .params(itemDocument.name(), itemDocument.href(), itemDocument.sha256(), item)
                .update();
    }

    public void removeDocument(UUID item, UUID document) {
        jdbc.sql("""
                        UPDATE council_item SET papers = (SELECT coalesce(jsonb_agg(p ORDER BY n), '[]')::text
                          FROM jsonb_array_elements(papers::jsonb) WITH ORDINALITY AS all_papers (p, n) WHERE p->>'href' NOT LIKE ?)
                        WHERE id = ?
                        """)
                // The link names the session at which the file was added, which may be an earlier one.
                .params("/sessions/%/papers/" + document, item)
                .update();
    }

    /** Returns those of the matters that may be decided only in a session. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public Set<UUID> onlyInSession(Collection<UUID> items) {
        return Set.copyOf(jdbc.sql("SELECT id FROM council_item WHERE only_in_session AND id = ANY (?)")
                .param(items.toArray(UUID[]::new))
                .query(UUID.class)
                .list());
    }

    /** Ends the written votes on these matters and postpones them to the session, which {@code grounds} names. */
    public void postpone(Collection<UUID> items, UUID to, Instant planned, String grounds) {
        Instant now = clock.instant();
        for (Round round : locked(items)) {
            Item item = round.item();
            access.requireActiveInitiative(item);
            if (round.held()) {
                round.holdForSession();
                writer.end(round);
                process.waitsForSession(item.id());
            } else if (round.open() && !round.call().inSession()) {
                requireImpartial(round);
                round.adjourn(grounds, null, now);
                writer.end(round);
                postponedVotes.add(round, to, planned);
                auditLog.adjourned(round, to);
                events.publishEvent(new RoundAdjourned(round.id(), item.id(), item.initiative(), item.phase(), null));
                process.roundClosed(item.id());
            } else {
                throw new StateConflict("problem.item-not-waiting");
            }
        }
    }

    /** A session votes anew, so a requester could use one to set aside the ballots against their request. */
    private void requireImpartial(Round round) {
        if (round.roll().stream().anyMatch(RollSeat::voted)
                && matters.requestAuthors(round.item()).contains(currentUser.person())) {
            throw new StateConflict(
                    "problem.own-request-postponed", round.item().title());
        }
    }

    /** Updates the reason of the postponed votes after their session was rescheduled. */
    public void updatePostponementReason(UUID to, String grounds) {
        postponedVotes.updateReason(to, grounds);
    }

    /** Resumes the written votes that were postponed to a session that does not take place. Opens no other votes. */
    public void resumePostponed(UUID session, Collection<UUID> items) {
        toWrittenVote(postponedVotes.waitingFor(session, items));
    }

    /**
     * Opens written votes on matters that a session did not take up. Skips those that need a session and those whose
     * initiative is on hold or has ended.
     */
    public void toWrittenVote(Collection<UUID> items) {
        locked(items);
        Set<UUID> met = onlyInSession(items);
        for (UUID id : items.stream().filter(it -> !met.contains(it)).toList()) {
            Item item = rounds.item(id).orElseThrow();
            UUID initiative = item.initiative();
            locks.lock(initiative);
            if (initiative != null && !initiatives.status(initiative).isActive()) {
                continue;
            }
            Optional<Round> last = rounds.last(id);
            if (last.isEmpty()) {
                process.begin(id, initiative);
            } else if (last.get().held()) {
                postponedVotes.resume(last.get());
            }
        }
    }

    /** Locks the initiatives that these matters concern. */
    public void lockInitiatives(Collection<UUID> items) {
        if (items.isEmpty()) {
            return;
        }
        locks.lockAll(all(List.copyOf(items)).stream()
                .map(Item::initiative)
                .filter(Objects::nonNull)
                .toList());
    }

    /** Locks the latest rounds of several matters at once, for a caller that then changes them one by one. */
    public void lock(Collection<UUID> items) {
        locked(items);
    }

    private List<Round> locked(Collection<UUID> items) {
        return items.stream()
                .flatMap(item -> rounds.last(item).stream())
                .map(Round::id)
                .sorted()
                .map(rounds::lock)
                .toList();
    }
}
