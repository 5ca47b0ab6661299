package org.hito.council.session;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.AgendaItems;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Chair or secretary put the points of an agenda into another order, and say who presents each, how long it takes and whether its vote
 * is secret. Nobody is told again: the matters stay the same.
 */
@Component
public class ArrangeAgenda {

    /**
     * One point as it is wanted.
     *
     * @param secret whether its vote is secret; null leaves it as it is
     */
    public record Wanted(int number, @Nullable String presenter, @Nullable Integer minutes, @Nullable Boolean secret) {}

    private final SessionAccess access;
    private final SessionWriter writer;
    private final SessionTrail trail;
    private final AgendaItems items;

    ArrangeAgenda(SessionAccess access, SessionWriter writer, SessionTrail trail, AgendaItems items) {
        this.access = access;
        this.writer = writer;
        this.trail = trail;
        this.items = items;
    }

    /** Until the session ends, between two points. */
    public Permission permission(Session session, SessionStanding standing) {
        return standing.running(session, Set.of(SessionStatus.CONVENED, SessionStatus.OPEN))
                .unless(
                        session.openPoint().isPresent(),
                        () -> new StateMoved(
                                "problem.point-open",
                                session.openPoint().orElseThrow().place()));
    }

    /** @param wanted each point once, in the new order; what is brought up at the end stays there */
    @Transactional
    public void execute(UUID id, List<Wanted> wanted) {
        Session session = access.lock(id);
        permission(session, access.standing(session)).require();
        Set<Integer> numbers =
                session.agenda().stream().map(AgendaPoint::number).collect(Collectors.toSet());
        Set<Integer> named = new HashSet<>();
        if (!wanted.stream().allMatch(it -> named.add(it.number())) || !named.equals(numbers)) {
            throw StateMoved.slip("problem.agenda-other-points");
        }
        List<AgendaPoint> agenda = new ArrayList<>();
        for (Wanted point : wanted) {
            agenda.add(session.point(point.number()).at(agenda.size() + 1, point.presenter(), point.minutes()));
        }
        wanted.forEach(it -> vote(session.point(it.number()), it.secret()));
        writer.arrange(id, agenda);
        trail.arranged(session, agenda);
    }

    private void vote(AgendaPoint point, @Nullable Boolean secret) {
        if (secret != null && !point.heard() && point.status() == AgendaStatus.WAITING) {
            items.inSecret(point.item(), secret);
        }
    }
}
