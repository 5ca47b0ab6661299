package org.hito.council.round;

import java.util.Objects;
import java.util.UUID;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The chair proposes to take the point that a session votes on as approved, unless somebody objects in time. */
@Component
public class ProposeConsent implements RoundAct {

    private final RoundAccess access;
    private final Consent consent;
    private final RoundStandings standings;

    ProposeConsent(RoundAccess access, Consent consent, RoundStandings standings) {
        this.access = access;
        this.consent = consent;
        this.standings = standings;
    }

    @Override
    public String name() {
        return "propose-consent";
    }

    /** Never where somebody has voted otherwise already, nor where those who are there are too few to approve it. */
    @Override
    public Permission permission(Round round, RoundStanding reader) {
        Permission chair = reader.asChair(round)
                .unless(!round.call().inSession(), () -> new StateMoved("problem.consent-in-session"))
                .unless(round.item().choice() != null, () -> new StateMoved("problem.asks-to-choose"))
                .unless(round.secret(), () -> new StateMoved("problem.secret-vote"))
                .unless(round.consentUntil() != null, () -> StateMoved.slip("problem.consent-asked"))
                .unless(
                        round.roll().stream()
                                .map(RollSeat::counted)
                                .filter(Objects::nonNull)
                                .anyMatch(it -> it.vote() != Vote.APPROVE),
                        () -> new StateMoved("problem.consent-opposed"));
        return chair.unless(
                chair.isGranted() && round.ifSilentAgree().outcome() != Outcome.APPROVED,
                () -> new StateMoved("problem.consent-too-few"));
    }

    @Transactional
    public void execute(UUID id) {
        Round round = access.lock(id);
        RoundStanding reader = standings.of(round);
        permission(round, reader).require();
        consent.ask(round, reader.now());
    }
}
