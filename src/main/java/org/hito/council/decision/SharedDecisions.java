package org.hito.council.decision;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the strategic decisions that a chair has told teams of. It grants nothing of what {@link RoundAccess} guards. */
@Component
public class SharedDecisions {
    /**
     * A decision as those teams read it.
     *
     * @param text null if the user has a conflict of interest in it
     * @param chosen the winners of an election or choice, or null for a yes-or-no decision
     * @param superseded a later decision has replaced it
     */
    public record SharedDecision(
            UUID id,
            String title,
            String body,
            OffsetDateTime decidedAt,
            @Nullable String text,
            Outcome outcome,
            @Nullable List<String> chosen,
            boolean superseded) {

        /** The key of its status badge. */
        public String badge() {
            return chosen == null ? outcome.name() : chosen.isEmpty() ? "NOT_CHOSEN" : "CHOSEN";
        }
    }

    private static final String OF_PERSON = """
            SELECT DISTINCT s.round FROM council_shared_decision s
            JOIN hito_past.team_today t ON t.initiative = ANY (s.initiatives) AND t.person = ?
            """;

    private final JdbcClient jdbc;
    private final RoundList rounds;
    private final RoundAccess access;
    private final Bodies bodies;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final AsOfReader asOfReader;

    SharedDecisions(
            JdbcClient jdbc,
            RoundList rounds,
            RoundAccess access,
            Bodies bodies,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.access = access;
        this.bodies = bodies;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.asOfReader = asOfReader;
    }

    /** Returns the decision if one of the current user's teams was told of it. */
    public SharedDecision visible(UUID round) {
        return mine("WHERE s.round = ?", round).stream()
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.decision-not-found"));
    }

    /** Newest first. Empty unless the current user is on the initiative's team. */
    public List<SharedDecision> of(UUID initiative) {
        return mine("WHERE t.initiative = ?", initiative);
    }

    /** A team that the chair has since taken off the list reads the decision at no earlier date either. */
    private List<SharedDecision> mine(String where, UUID id) {
        List<UUID> ids = asOfReader.now(() -> jdbc.sql(OF_PERSON + where)
                .params(currentUser.person(), id)
                .query(UUID.class)
                .list());
        if (ids.isEmpty()) {
            return List.of();
        }
        Set<UUID> superseded = superseded(ids);
        Set<UUID> conflicts = access.conflictsOf(currentUser.person());
        return rounds.all(ids).stream()
                .filter(it -> it.end().outcome() != null)
                .map(it -> new SharedDecision(
                        it.id(),
                        it.item().title(),
                        bodies.get(it.item().body()).nameAt(it.end().at()),
                        calendar.at(Objects.requireNonNull(it.end().at())),
                        conflicts.contains(it.item().id()) ? null : it.text(),
                        Objects.requireNonNull(it.end().outcome()),
                        it.chosen(),
                        superseded.contains(it.id())))
                .toList();
    }

    Set<UUID> superseded(List<UUID> decisions) {
        return jdbc.sql("""
                        SELECT r.id FROM council_round r JOIN council_item later ON later.supersedes = r.item
                        JOIN council_round x ON x.item = later.id WHERE r.id = ANY (:ids) AND x.outcome IS NOT NULL
                        """)
                .param("ids", decisions.toArray(UUID[]::new))
                .query(UUID.class)
                .set();
    }
}
