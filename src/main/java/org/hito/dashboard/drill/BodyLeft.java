package org.hito.dashboard.drill;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.body.Body;
import org.hito.council.body.BodyKind;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.SeatStanding;
import org.hito.council.rule.Tally;
import org.hito.council.rule.TallyPolicy;

/**
 * A body as the institution would leave it.
 *
 * @param seats as they are today, each with whether it would become vacant
 * @param before what its next vote could count on today, by the rule that holds
 * @param after the same without the institution
 */
record BodyLeft(Body body, List<SeatLeft> seats, Tally before, Tally after) {

    private static final TallyPolicy POLICY = new TallyPolicy();
    private static final Set<Outcome> APPROVALS = EnumSet.of(Outcome.APPROVED, Outcome.APPROVED_WITH_CONDITIONS);

    record SeatLeft(Seat seat, boolean leaves) {

        /** As it stands once the institution is gone. */
        Seat after() {
            return leaves
                    ? new Seat(
                            seat.id(),
                            seat.body(),
                            seat.ordinal(),
                            seat.position(),
                            seat.institution(),
                            seat.sector(),
                            null,
                            null,
                            null,
                            null,
                            null,
                            seat.firm())
                    : seat;
        }
    }

    /** @param never who does not vote on the matters of the initiative */
    static BodyLeft of(Body body, List<Seat> seats, Predicate<Seat> leaving, Set<UUID> never) {
        List<SeatLeft> left = seats.stream()
                .map(it -> new SeatLeft(it, it.holder() != null && leaving.test(it)))
                .toList();
        return new BodyLeft(body, left, count(body, seats, never), count(body, after(left), never));
    }

    /** The same seats on a matter on which others do not vote either. */
    BodyLeft on(Set<UUID> never) {
        return new BodyLeft(
                body,
                seats,
                count(body, seats.stream().map(SeatLeft::seat).toList(), never),
                count(body, seatsAfter(), never));
    }

    List<Seat> seatsAfter() {
        return after(seats);
    }

    private static List<Seat> after(List<SeatLeft> seats) {
        return seats.stream().map(SeatLeft::after).toList();
    }

    private static Tally count(Body body, List<Seat> seats, Set<UUID> never) {
        return POLICY.tally(
                body.rule(),
                seats.stream()
                        .map(it -> new SeatStanding(
                                it.position() == Position.CHAIR,
                                it.holder() != null,
                                it.holder() != null && never.contains(it.holder()),
                                null))
                        .toList());
    }

    boolean advises() {
        return body.kind() == BodyKind.ADVISORY_COUNCIL;
    }

    /** It could approve something today, and no more without the institution. */
    boolean stops() {
        return !advises() && approves(before) && !approves(after);
    }

    boolean approves() {
        return approves(after);
    }

    private static boolean approves(Tally tally) {
        return tally.prospects().stream().anyMatch(it -> it.possible() && APPROVALS.contains(it.outcome()));
    }

    boolean losesChair() {
        return seats.stream().anyMatch(it -> it.leaves() && it.seat().position() == Position.CHAIR);
    }

    boolean touched() {
        return seats.stream().anyMatch(SeatLeft::leaves);
    }
}
