package org.hito.council.round;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The chair puts an open round off, to a day or until resumed. */
@Component
public class AdjournRound implements RoundAct {

    private final RoundAccess access;
    private final RoundWriter writer;
    private final RoundToken token;
    private final CouncilTrail trail;
    private final ApplicationEventPublisher events;
    private final RoundStandings standings;

    AdjournRound(
            RoundAccess access,
            RoundWriter writer,
            RoundToken token,
            CouncilTrail trail,
            ApplicationEventPublisher events,
            RoundStandings standings) {
        this.access = access;
        this.writer = writer;
        this.token = token;
        this.trail = trail;
        this.events = events;
        this.standings = standings;
    }

    @Override
    public String name() {
        return "adjourn";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return reader.asChair(round).unless(round.isOver(reader.now()), () -> new StateMoved("problem.round-over"));
    }

    /** @param until day on which the body is called again, or null until resumed by hand */
    @Transactional
    public void execute(UUID id, String grounds, @Nullable LocalDate until) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        round.adjourn(grounds, until, reader.now());
        writer.end(round);
        trail.adjourned(round, null);
        Item item = round.item();
        events.publishEvent(new RoundAdjourned(round.id(), item.id(), item.initiative(), item.phase(), until));
        token.roundClosed(item.id());
    }
}
