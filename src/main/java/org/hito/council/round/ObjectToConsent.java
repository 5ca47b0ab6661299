package org.hito.council.round;

import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** One member who is there objects, without having to say why, and the point is voted on like any other. */
@Component
public class ObjectToConsent implements RoundAct {

    private final RoundAccess access;
    private final Consent consent;
    private final AtSession session;
    private final RoundStandings standings;

    ObjectToConsent(RoundAccess access, Consent consent, AtSession session, RoundStandings standings) {
        this.access = access;
        this.consent = consent;
        this.session = session;
        this.standings = standings;
    }

    @Override
    public String name() {
        return "object-to-consent";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        Permission voter = reader.asVoter(round)
                .unless(round.consentUntil() == null, () -> new StateMoved("problem.consent-not-asked"));
        return voter.unless(
                voter.isGranted()
                        && !session.isPresent(
                                round.id(),
                                round.seatFor(reader.person()).orElseThrow().seat(),
                                reader.person()),
                () -> new StateMoved("problem.not-at-the-session"));
    }

    @Transactional
    public void execute(UUID id) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        consent.refuse(round, round.seatFor(reader.person()).orElseThrow());
    }
}
