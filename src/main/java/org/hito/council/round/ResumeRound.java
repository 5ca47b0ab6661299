package org.hito.council.round;

import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The chair takes an adjourned item up again before its day: a new round opens. */
@Component
public class ResumeRound implements RoundAct {

    private final RoundAccess access;
    private final RoundToken token;
    private final AtSession session;
    private final RoundStandings standings;

    ResumeRound(RoundAccess access, RoundToken token, AtSession session, RoundStandings standings) {
        this.access = access;
        this.token = token;
        this.session = session;
        this.standings = standings;
    }

    @Override
    public String name() {
        return "resume";
    }

    /** The agenda is asked last, and of those rounds only that nothing else hinders. */
    @Override
    public Permission permission(Round round, RoundStanding reader) {
        Permission permission =
                reader.asChairToday(round).unless(!round.held(), () -> new StateMoved("problem.round-not-adjourned"));
        return permission.unless(
                permission.isGranted() && session.isOnAgenda(round.item().id()),
                () -> new StateMoved("problem.item-on-agenda"));
    }

    @Transactional
    public void execute(UUID id) {
        Round round = access.lock(id);
        permission(round, standings.of(round)).require();
        if (!token.roundResumed(round.item().id())) {
            throw new StateMoved("problem.round-not-adjourned");
        }
    }
}
