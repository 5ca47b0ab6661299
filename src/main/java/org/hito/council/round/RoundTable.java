package org.hito.council.round;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.BodyTable;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.council.item.MatterType;
import org.hito.platform.AsOfTime;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/** Loads council voting rounds with their lists of voters and their ballots. Lock a round before changing it. */
@Component
public class RoundTable {

    public static final Rows<Item> ITEM = Rows.of(Item.class);
    private static final Rows<Round.Start> START = Rows.of(Round.Start.class);
    private static final Rows<Round.End> END = Rows.of(Round.End.class);
    private static final Rows<SecretVoteColumns> OPENED = Rows.of(SecretVoteColumns.class);
    private static final Rows<RollSeat> SEAT = Rows.of(RollSeat.class);
    private static final Rows<RecordedVotes> RECORDED = Rows.of(RecordedVotes.class);
    private static final Rows<RollSeat.Recusal> RECUSAL = Rows.of(RollSeat.Recusal.class);

    private static final String ROUNDS = """
            SELECT r.*, r.in_session AS call_in_session, r.second_call AS call_second, r.closed_at AS at, r.ended_by AS by,
              r.adjourned_until AS until, i.id AS item_id, i.body AS item_body, i.type AS item_type, i.subject AS item_subject,
              i.initiative AS item_initiative, i.phase AS item_phase, i.project AS item_project, i.submission AS item_submission,
              i.title AS item_title, i.text AS item_text, i.papers AS item_papers, i.parties AS item_parties,
              i.submitter AS item_submitter, i.submitted_at AS item_submitted_at, i.supersedes AS item_supersedes,
              i.choice AS item_choice, i.secret AS item_secret, %s AS undecided
            FROM council_round r JOIN council_item i ON i.id = r.item
            """.formatted(RoundSecrecy.UNDECIDED);

    private static final String SAME_SUBJECT = """
            JOIN council_item asked ON asked.id = ? AND (i.subject, i.type) = (asked.subject, asked.type)
              AND i.phase IS NOT DISTINCT FROM asked.phase
            """;

    /** Looks up the ballot per seat: for a page of rounds, PostgreSQL would otherwise scan all ballots. */
    private static final String ROLL = """
            SELECT s.*, s.recusal AS recusal_kind, s.grounds AS recusal_grounds, s.recused_at AS recusal_at,
              b.person AS ballot_person, b.vote AS ballot_vote, b.grounds AS ballot_grounds, b.conditions AS ballot_conditions,
              CASE WHEN stored.vote IS NULL AND (stored.withdrawn_at IS NULL OR s.recusal IS NOT NULL)
                THEN stored.person END AS secret_voter,
              b.chosen AS ballot_chosen, b.steps AS ballot_steps, b.way AS ballot_way,
              b.cast_at AS ballot_cast_at, b.changed_at AS ballot_changed_at, b.withdrawn_at AS ballot_withdrawn_at,
              (SELECT coalesce(json_agg(json_build_object('id', c.id, 'claimedBy', c.claimed_by, 'grounds', c.grounds,
                  'at', to_json(c.claimed_at), 'ruling', CASE WHEN c.upheld IS NULL THEN NULL ELSE json_build_object(
                    'upheld', c.upheld, 'by', c.ruled_by, 'reasons', c.reasons, 'at', to_json(c.ruled_at)) END)
                  ORDER BY c.claimed_at, c.id), '[]')
                FROM council_recusal_claim c WHERE c.round = s.round AND c.seat = s.seat) AS claims,
              (SELECT json_agg(json_build_object('seat', o.seat, 'person', o.person, 'grounds', o.grounds, 'at', to_json(o.at),
                  'late', o.late, 'standing', %s))
                FROM council_objection o WHERE o.round = s.round AND o.seat = s.seat) AS objections,
              (SELECT json_agg(json_build_object('seat', p.seat, 'person', p.person, 'told', p.told IS NOT NULL))
                FROM council_phoned_vote p WHERE p.round = s.round AND p.seat = s.seat AND p.objection IS NULL) AS phone_voters,
                   t.position AS today_position, t.holder AS today_holder, t.substitute AS today_substitute
            FROM council_round_seat s
            LEFT JOIN LATERAL (SELECT * FROM council_ballot WHERE round = s.round AND seat = s.seat OFFSET 0) stored ON true
            LEFT JOIN LATERAL (SELECT stored.*) b ON b.vote IS NOT NULL
              LEFT JOIN LATERAL (SELECT * FROM (%s) o WHERE o.id = s.seat AND s.round = ANY (CAST((SELECT :live) AS uuid[])) OFFSET 0) t ON true
            WHERE s.round = ANY (CAST((SELECT :rounds) AS uuid[])) ORDER BY s.round, s.ordinal
            """.formatted(Objection.STANDING, BodyTable.VOTERS);

    private static final String RECUSED = ItemVisibilitySql.RECUSED + " AS recused";

    private final JdbcClient jdbc;
    private final AsOfReader asOfReader;
    private final CommunityCalendar calendar;
    private final InitiativeLocks locks;

    RoundTable(JdbcClient jdbc, AsOfReader asOfReader, CommunityCalendar calendar, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.asOfReader = asOfReader;
        this.calendar = calendar;
        this.locks = locks;
    }

    public Optional<Item> item(UUID id) {
        return RequestCache.read(
                new ItemOf(id),
                () -> jdbc.sql("SELECT * FROM council_item WHERE id = ?")
                        .param(id)
                        .query(ITEM)
                        .optional());
    }

    private record ItemOf(UUID id) {}

    public Optional<Round> find(UUID id) {
        return RequestCache.read(new One(id), () -> read(ROUNDS + " WHERE r.id = ?", id));
    }

    private record One(UUID round) {}

    private record Last(UUID item) {}

    /** The row lock serves the matters of a body, which have no initiative. */
    public Round lock(UUID id) {
        locks.lockOwner(RoundAccess.INITIATIVE, id);
        return read(ROUNDS + " WHERE r.id = ? FOR UPDATE OF r", id)
                .orElseThrow(() -> new NotFound("problem.round-not-found"));
    }

    /** The vote on the item is open and secret. */
    public boolean isSecret(UUID item) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_round WHERE item = ? AND status = 'OPEN' AND secret)")
                .param(item)
                .query(Boolean.class)
                .single();
    }

    public Optional<Round> last(UUID item) {
        return RequestCache.read(
                new Last(item), () -> read(ROUNDS + " WHERE r.item = ? ORDER BY r.number DESC LIMIT 1", item));
    }

    /** The conflicts of interest that the matter's next roll takes over, by seat holder. */
    public Map<UUID, RollSeat.Recusal> lastingConflicts(UUID item) {
        Map<UUID, RollSeat.Recusal> conflicts = new HashMap<>();
        jdbc.sql("SELECT * FROM hito_past.conflict_today WHERE item = ? AND lasting")
                .param(item)
                .query(row -> {
                    conflicts.put(row.getObject("person", UUID.class), RECUSAL.mapRow(row, 0));
                });
        return conflicts;
    }

    /** The rounds on the earlier submissions of a matter's subject, newest first. */
    public List<Round> onEarlierSubmissions(Item item) {
        return rounds(jdbc.sql(ROUNDS + SAME_SUBJECT
                        + " AND (i.submitted_at, i.submission) < (asked.submitted_at, asked.submission)"
                        + " ORDER BY i.submitted_at DESC, i.submission DESC, r.number DESC")
                .param(item.id()));
    }

    /** Whether the round is a written vote that was postponed to a session. */
    public boolean isPutOffToSession(UUID round) {
        return jdbc.sql("SELECT put_off_to IS NOT NULL FROM council_round WHERE id = ?")
                .param(round)
                .query(Boolean.class)
                .single();
    }

    public Optional<Round> lockLast(UUID item) {
        locks.lockOwner("SELECT initiative FROM council_item WHERE id = :id", item);
        return read(ROUNDS + " WHERE r.item = ? ORDER BY r.number DESC LIMIT 1 FOR UPDATE OF r", item);
    }

    public List<Round> of(UUID item) {
        return rounds(jdbc.sql(ROUNDS + " WHERE r.item = ? ORDER BY r.number").param(item));
    }

    /** Newest first. */
    List<Round> all(List<UUID> ids) {
        return ids.isEmpty()
                ? List.of()
                : rounds(jdbc.sql(ROUNDS + " WHERE r.id = ANY (?) ORDER BY r.opened_at DESC, r.id DESC")
                        .param(ids.toArray(UUID[]::new)));
    }

    /**
     * Returns the initiative's matters, oldest first, and whether this person has a conflict of interest in each. It
     * uses today's data even when a past date is read.
     */
    RestrictedDocuments restrictedDocuments(UUID initiative, UUID person) {
        return restrictedDocuments(List.of(initiative), person).getOrDefault(initiative, RestrictedDocuments.NONE);
    }

    Map<UUID, RestrictedDocuments> restrictedDocuments(Collection<UUID> initiatives, UUID person) {
        return asOfReader.now(() -> RequestCache.read(
                new RestrictedDocumentsKey(Set.copyOf(initiatives), person),
                () -> restrictedDocumentsToday(initiatives, person)));
    }

    /** The subquery hides the ids from the planner, which would otherwise plan the view of conflicts for each call. */
    private Map<UUID, RestrictedDocuments> restrictedDocumentsToday(Collection<UUID> initiatives, UUID person) {
        Map<UUID, List<RestrictedDocuments.SubmittedMatter>> mattersByInitiative = new HashMap<>();
        jdbc.sql(
                        "SELECT i.id, i.type, i.initiative, i.phase, i.project, i.submitted_at AS at, ARRAY(SELECT r.id FROM council_round r WHERE r.item = i.id) AS rounds, "
                                + RECUSED
                                + " FROM council_item i WHERE i.initiative = ANY (CAST((SELECT :initiatives) AS uuid[])) ORDER BY i.submitted_at, i.id")
                .param("person", person)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(row -> {
                    mattersByInitiative
                            .computeIfAbsent(row.getObject("initiative", UUID.class), it -> new ArrayList<>())
                            .add(new RestrictedDocuments.SubmittedMatter(
                                    row.getObject("id", UUID.class),
                                    row.getTimestamp("at").toInstant(),
                                    row.getBoolean("recused"),
                                    Set.of((UUID[]) row.getArray("rounds").getArray()),
                                    row.getObject("project", UUID.class),
                                    StoredEnum.of(MatterType.class, row.getString("type")),
                                    row.getString("phase")));
                });
        Map<UUID, RestrictedDocuments> closed = new HashMap<>();
        mattersByInitiative.forEach(
                (initiative, items) -> closed.put(initiative, new RestrictedDocuments(List.copyOf(items))));
        return closed;
    }

    private record RestrictedDocumentsKey(Set<UUID> initiatives, UUID person) {}

    record Conflict(UUID item, MatterType type, UUID subject) {}

    private record ConflictsOf(UUID person) {}

    /** The matters in whose subject this person has a conflict of interest today. */
    List<Conflict> conflictsOf(UUID person) {
        return RequestCache.read(
                new ConflictsOf(person),
                () -> jdbc.sql("SELECT item, type, subject FROM hito_past.conflict_today WHERE person = ?")
                        .param(person)
                        .query(Rows.of(Conflict.class))
                        .list());
    }

    /** The rounds on all submissions of a matter's subject, newest first. */
    List<Round> onSubjectOf(Item item) {
        return rounds(jdbc.sql(ROUNDS + SAME_SUBJECT + " ORDER BY r.opened_at DESC, r.id DESC")
                .param(item.id()));
    }

    private record OrganiserKey(UUID item, UUID person) {}

    private record OrganiserRow(UUID item, boolean kept) {}

    /** Whether the person convened, or is secretary of, a session that has or had the matter on its agenda. */
    boolean organisesSessionOn(UUID item, UUID person) {
        return RequestCache.read(
                        new OrganiserKey(item, person),
                        () -> organiserRows(List.of(item), person).stream().findFirst())
                .map(OrganiserRow::kept)
                .orElse(false);
    }

    /** Preloads {@link #organisesSessionOn} for many matters in one query. */
    void preloadSessionOrganisers(Collection<UUID> items, UUID person) {
        RequestCache.all(
                items,
                it -> new OrganiserKey(it, person),
                OrganiserRow::item,
                several -> organiserRows(several, person));
    }

    private List<OrganiserRow> organiserRows(Collection<UUID> items, UUID person) {
        return jdbc.sql("SELECT i.id AS item, " + ItemVisibilitySql.KEPT
                        + " AS kept FROM council_item i WHERE i.id = ANY (:items)")
                .param("items", items.toArray(UUID[]::new))
                .param("person", person)
                .query(OrganiserRow.class)
                .list();
    }

    boolean areAbout(UUID project, Set<UUID> bodies) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM council_round r JOIN council_item i ON i.id = r.item
                                       WHERE i.project = :project AND i.body = ANY (:bodies))
                        """)
                .param("project", project)
                .param("bodies", bodies.toArray(UUID[]::new))
                .query(Boolean.class)
                .single();
    }

    /** The open rounds of a body, in the order in which they must be locked. */
    public List<Round> openIn(UUID body) {
        return rounds(jdbc.sql(ROUNDS + " WHERE i.body = ? AND r.status = 'OPEN' ORDER BY r.id")
                .param(body));
    }

    public List<UUID> bodiesWithOpenRounds() {
        return jdbc.sql(
                        "SELECT DISTINCT i.body FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.status = 'OPEN'")
                .query(UUID.class)
                .list();
    }

    /** Rounds about a project that are open. */
    public List<Round> openAbout(UUID project) {
        return rounds(jdbc.sql(ROUNDS + " WHERE i.project = ? AND r.status = 'OPEN' ORDER BY r.id")
                .param(project));
    }

    /** The open rounds of an initiative. */
    public List<UUID> openOf(UUID initiative) {
        return jdbc.sql("""
                        SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item
                        WHERE i.initiative = ? AND r.status = 'OPEN' ORDER BY r.id
                        """).param(initiative).query(UUID.class).list();
    }

    /** Returns all matters about an initiative, postponed ones included. */
    public List<UUID> itemsOf(UUID initiative) {
        return jdbc.sql("SELECT id FROM council_item WHERE initiative = ?")
                .param(initiative)
                .query(UUID.class)
                .list();
    }

    public boolean isAskedAbout(UUID initiative, ItemKind kind) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_item WHERE initiative = ? AND kind = ?)")
                .params(initiative, kind.name())
                .query(Boolean.class)
                .single();
    }

    private Optional<Round> read(String sql, UUID id) {
        return first(jdbc.sql(sql).param(id));
    }

    private Optional<Round> first(StatementSpec query) {
        return rounds(query).stream().findFirst();
    }

    /** @param secretVotes null before a decision, and where the vote is not secret */
    private record SecretVoteColumns(
            @Nullable List<BallotContent> secretVotes,
            @Nullable List<String> secretGrounds,
            @Nullable List<List<String>> secretSteps,
            @Nullable List<Integer> withdrawnOptions) {

        Ballot.@Nullable SecretVotes read() {
            return secretVotes == null
                    ? null
                    : Ballot.SecretVotes.of(
                            secretVotes,
                            Objects.requireNonNullElse(secretGrounds, List.of()),
                            Objects.requireNonNullElse(secretSteps, List.of()));
        }
    }

    private record RoundRow(Round.Start start, Round.End end, SecretVoteColumns opened, boolean undecided) {

        boolean live() {
            return end.status() == RoundStatus.OPEN || end.status() == RoundStatus.HELD && end.resumedAt() == null;
        }

        Round with(List<SeatRow> roll, boolean stillOpen) {
            Round round = new Round(start, roll.stream().map(SeatRow::seat).toList(), end, opened.read(), stillOpen);
            roll.forEach(it -> it.recorded().addTo(round));
            round.setUndecided(undecided);
            round.withdrawOptions(Objects.requireNonNullElse(opened.withdrawnOptions(), List.of()));
            return round;
        }
    }

    private record RecordedVotes(
            @Nullable List<Objection> objections, @Nullable List<Round.PhoneVoter> phoneVoters) {

        void addTo(Round round) {
            Objects.requireNonNullElse(objections, List.<Objection>of()).forEach(round::add);
            Objects.requireNonNullElse(phoneVoters, List.<Round.PhoneVoter>of()).forEach(round::addPhoneVoter);
        }
    }

    private record SeatRow(RollSeat seat, RecordedVotes recorded) {}

    private record Rolls(List<UUID> rounds) {}

    private Map<UUID, List<SeatRow>> rolls(List<RoundRow> rounds) {
        Map<UUID, List<SeatRow>> rolls = new HashMap<>();
        jdbc.sql(ROLL)
                .param("rounds", rounds.stream().map(it -> it.start().id()).toArray(UUID[]::new))
                .param(
                        "live",
                        rounds.stream()
                                .filter(RoundRow::live)
                                .map(it -> it.start().id())
                                .toArray(UUID[]::new))
                .param("day", calendar.today())
                .query(row -> {
                    rolls.computeIfAbsent(row.getObject("round", UUID.class), it -> new ArrayList<>())
                            .add(new SeatRow(SEAT.mapRow(row, 0), RECORDED.mapRow(row, 0)));
                });
        return rolls;
    }

    /** Seats are read after the rounds' rows, so that a caller never needs two connections. */
    private List<Round> rounds(StatementSpec query) {
        List<RoundRow> rows = query.query((row, n) -> new RoundRow(
                        START.mapRow(row, n), END.mapRow(row, n), OPENED.mapRow(row, n), row.getBoolean("undecided")))
                .list();
        List<UUID> ids = rows.stream().map(it -> it.start().id()).toList();
        Map<UUID, List<SeatRow>> rolls =
                ids.isEmpty() ? Map.of() : RequestCache.read(new Rolls(ids), () -> rolls(rows));
        Set<UUID> stillOpen = stillOpen(rolls.keySet());
        List<Round> found = rows.stream()
                .map(it -> it.with(
                        rolls.getOrDefault(it.start().id(), List.of()),
                        stillOpen.contains(it.start().id())))
                .toList();
        for (Round round : found) {
            locks.rememberOwner(round.id(), round.item().initiative());
            locks.rememberOwner(round.item().id(), round.item().initiative());
        }
        return found;
    }

    /** Returns those of the rounds that are still undecided today, when a past date is read. */
    private Set<UUID> stillOpen(Set<UUID> rounds) {
        if (AsOfTime.read() == null || rounds.isEmpty()) {
            return Set.of();
        }
        return RequestCache.read(
                new StillOpen(rounds),
                () -> asOfReader.now(() -> jdbc.sql(
                                "SELECT r.id FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.id = ANY (?) AND "
                                        + RoundSecrecy.UNDECIDED)
                        .param(rounds.toArray(UUID[]::new))
                        .query(UUID.class)
                        .set()));
    }

    private record StillOpen(Set<UUID> rounds) {}
}
