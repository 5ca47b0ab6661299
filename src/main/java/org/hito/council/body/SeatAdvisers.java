package org.hito.council.body;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.rule.CouncilRule;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Gives the advisers named in an initiative's approved design their seats in its advisory council, and creates that
 * council if there is none. The usual rules for advisers apply: a firm of the cluster, one seat per firm, and no
 * substitutes. The caller checks the permission.
 */
@Component
public class SeatAdvisers {

    /** @param person null if not known yet; the firm's seat then stays vacant */
    public record Adviser(
            String firm, @Nullable UUID person, @Nullable FirmPost post) {}

    private final AddBody addBody;
    private final AddSeat addSeat;
    private final GiveSeat giveSeat;
    private final SeatLoader seatLoader;
    private final Bodies bodies;
    private final FirmsOfCluster firms;
    private final Initiatives initiatives;
    private final CommunityCalendar calendar;

    SeatAdvisers(
            AddBody addBody,
            AddSeat addSeat,
            GiveSeat giveSeat,
            SeatLoader seatLoader,
            Bodies bodies,
            FirmsOfCluster firms,
            Initiatives initiatives,
            CommunityCalendar calendar) {
        this.addBody = addBody;
        this.addSeat = addSeat;
        this.giveSeat = giveSeat;
        this.seatLoader = seatLoader;
        this.bodies = bodies;
        this.firms = firms;
        this.initiatives = initiatives;
        this.calendar = calendar;
    }

    /** @param name the council's name, if the initiative has none yet */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, String name, List<Adviser> advisers) {
        Initiative initiative = initiatives.get(id);
        UUID body = initiative.advisoryBody() == null
                ? addBody.add(BodyKind.ADVISORY_COUNCIL, name, CouncilRule.DEFAULT, id, initiative.demo())
                        .id()
                : initiative.advisoryBody();
        KnownFirms known = firms.known(id);
        List<Seat> before = bodies.seats(body);
        for (Adviser adviser : advisers) {
            Optional<UUID> firm = known.named(adviser.firm());
            Optional<Seat> existing = before.stream()
                    .filter(it -> firm.isPresent() && firm.equals(it.firmAmong(known)))
                    .findFirst();
            if (existing.filter(it -> it.holder() != null).isPresent()) {
                throw new StateConflict("problem.firm-has-adviser", adviser.firm());
            }
            UUID seat = existing.map(Seat::id)
                    .orElseGet(() -> addSeat.add(body, Position.MEMBER, adviser.firm(), Sector.PRIVATE));
            if (adviser.person() != null) {
                giveSeat.give(seatLoader.locked(seat), adviser.person(), calendar.today(), adviser.post(), null);
            }
        }
    }
}
