package org.hito.council.round;

import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.item.Question;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * The chair puts a closed decision to the vote again: as a new item that supersedes it, while the decision stays as it was.
 * A milestone comes back by its submission or by a condition that lapsed, because a process stands behind it.
 */
@Component
public class ReopenDecision implements RoundAct {

    private final RoundAccess access;
    private final PutToVote putToVote;
    private final CouncilTrail trail;
    private final RoundStandings standings;
    private final Bodies bodies;

    ReopenDecision(
            RoundAccess access, PutToVote putToVote, CouncilTrail trail, RoundStandings standings, Bodies bodies) {
        this.access = access;
        this.putToVote = putToVote;
        this.trail = trail;
        this.standings = standings;
        this.bodies = bodies;
    }

    @Override
    public String name() {
        return "reopen";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        Item item = round.item();
        Permission permission = reader.asChairToday(round)
                .unless(item.kind() == ItemKind.YEAR, () -> new StateMoved("problem.year-not-reopened-here"))
                .unless(item.kind() != ItemKind.STRATEGIC, () -> new StateMoved("problem.milestone-not-reopened-here"))
                .unless(round.end().status() != RoundStatus.CLOSED, () -> new StateMoved("problem.not-decided"));
        return permission.unless(
                permission.isGranted() && reader.successions().later().containsKey(item.id()),
                () -> StateMoved.slip("problem.already-superseded"));
    }

    /** @return the new item */
    @Transactional
    public UUID execute(UUID id, String grounds) {
        Round round = access.lock(id);
        Item item = round.item();
        permission(round, standings.of(round)).require();
        UUID again = putToVote.execute(new Question(
                item.body(),
                item.kind(),
                item.initiative(),
                item.phase(),
                null,
                item.submission() + 1,
                item.title(),
                item.text(),
                item.papers(),
                item.parties(),
                item.submitter(),
                item.id(),
                item.choice(),
                item.secret() && bodies.get(item.body()).rule().secretBallot(),
                false));
        trail.reopened(round, again, grounds);
        return again;
    }
}
