package org.hito.council.session.team;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.round.Round;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Outcome;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionTable;
import org.hito.council.session.team.TeamAgenda.TeamAgendaItem;
import org.hito.initiative.Initiatives;
import org.hito.platform.AsOfTime;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads a session for the teams whose matters are on its agenda. It grants nothing of what {@link SessionAccess} guards. */
@Component
public class TeamAgendas {
    /** Selects the initiatives of {@code :person} that have a matter on the agenda of the session {@code s}. */
    public static final String OWN_INITIATIVES = """
            SELECT i.initiative FROM council_session_point p JOIN council_item i ON i.id = p.item
            JOIN hito_past.team_today t ON t.initiative = i.initiative AND t.person = :person
            WHERE p.session = s.id AND p.omitted IS NOT TRUE
            """;

    private final JdbcClient jdbc;
    private final SessionTable sessions;
    private final RoundList rounds;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final AsOfReader asOfReader;

    TeamAgendas(
            JdbcClient jdbc,
            SessionTable sessions,
            RoundList rounds,
            Bodies bodies,
            Initiatives initiatives,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.sessions = sessions;
        this.rounds = rounds;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.asOfReader = asOfReader;
    }

    public boolean hasOwnItems(UUID session) {
        return !ownInitiatives(session).isEmpty();
    }

    /** Empty unless the agenda has a matter of one of the current user's teams. */
    public Optional<TeamAgenda> find(UUID id) {
        Set<UUID> own = ownInitiatives(id);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Session session = sessions.get(id);
        return Optional.of(new TeamAgenda(
                id,
                bodies.get(session.body()).nameAt(session.ended()),
                session.status(),
                session.mode(),
                calendar.at(session.planned()),
                TeamAgenda.publicPlace(session.mode(), session.place()),
                items(session, initiatives.names(own))));
    }

    /** An item that has since been removed is hidden for earlier dates too. */
    private Set<UUID> ownInitiatives(UUID session) {
        Set<UUID> own = new HashSet<>(read(session));
        if (AsOfTime.read() != null) {
            own.retainAll(asOfReader.now(() -> read(session)));
        }
        return own;
    }

    private Set<UUID> read(UUID session) {
        return jdbc.sql("SELECT own.* FROM council_session s, LATERAL (" + OWN_INITIATIVES + ") own WHERE s.id = :id")
                .param("id", session)
                .param("person", currentUser.person())
                .query(UUID.class)
                .set();
    }

    private List<TeamAgendaItem> items(Session session, Map<UUID, String> own) {
        List<TeamAgendaItem> items = new ArrayList<>();
        OffsetDateTime from = calendar.at(session.planned());
        for (AgendaPoint point : session.agenda()) {
            boolean leftOut = point.status() == AgendaStatus.LEFT_OUT;
            UUID initiative = point.initiative();
            String name = initiative == null ? null : own.get(initiative);
            if (initiative != null && name != null) {
                items.add(item(point, initiative, name, leftOut ? null : from));
            }
            from = from.plusMinutes(
                    leftOut ? 0 : Objects.requireNonNullElse(point.slot().minutes(), 0));
        }
        return items;
    }

    private TeamAgendaItem item(AgendaPoint point, UUID initiative, String name, @Nullable OffsetDateTime from) {
        UUID voted = point.round();
        Round round = voted == null ? rounds.last(point.item()).orElse(null) : rounds.get(voted);
        Outcome outcome = voted == null || round == null ? null : round.end().outcome();
        String badge = round == null || outcome == null
                ? point.status().badge(point.heard(), null, null)
                : outcome.badge(round.item().aboutRequest());
        return new TeamAgendaItem(
                point.item(),
                point.title(),
                initiative,
                name,
                from,
                point.slot().minutes(),
                point.status(),
                outcome,
                round == null ? null : round.id(),
                badge);
    }
}
