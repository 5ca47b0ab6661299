package org.hito.dashboard.departure;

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
import org.hito.council.rule.SeatVoteState;
import org.hito.council.rule.Tally;
import org.hito.council.rule.TallyPolicy;

/**
 * How a council or committee could vote if an institution gave up its seats.
 *
 * @param seats the current seats, each with whether it would become vacant
 * @param before the possible tally of a vote today, under the current rule
 * @param after the same without the institution
 */
record BodyAfterDeparture(Body body, List<SeatAfterDeparture> seats, Tally before, Tally after) {

    private static final TallyPolicy POLICY = new TallyPolicy();
    private static final Set<Outcome> APPROVALS = EnumSet.of(Outcome.APPROVED, Outcome.APPROVED_WITH_CONDITIONS);

    record SeatAfterDeparture(Seat seat, boolean leaves) {

        /** Returns the seat as it would be after the departure. */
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
                            null,
                            seat.firm())
                    : seat;
        }
    }

    /** @param never the people who may not vote on the initiative's matters */
    static BodyAfterDeparture of(Body body, List<Seat> seats, Predicate<Seat> leaving, Set<UUID> never) {
        List<SeatAfterDeparture> left = seats.stream()
                .map(it -> new SeatAfterDeparture(it, it.holder() != null && leaving.test(it)))
                .toList();
        return new BodyAfterDeparture(body, left, count(body, seats, never), count(body, after(left), never));
    }

    /** Recounts the same seats for a matter from which other people are excluded too. */
    BodyAfterDeparture excludingVoters(Set<UUID> never) {
        return new BodyAfterDeparture(
                body,
                seats,
                count(body, seats.stream().map(SeatAfterDeparture::seat).toList(), never),
                count(body, seatsAfter(), never));
    }

    List<Seat> seatsAfter() {
        return after(seats);
    }

    private static List<Seat> after(List<SeatAfterDeparture> seats) {
        return seats.stream().map(SeatAfterDeparture::after).toList();
    }

    private static Tally count(Body body, List<Seat> seats, Set<UUID> never) {
        return POLICY.tally(
                body.rule(),
                seats.stream()
                        .map(it -> new SeatVoteState(
                                it.position() == Position.CHAIR,
                                it.holder() != null,
                                it.holder() != null && never.contains(it.holder()),
                                null))
                        .toList());
    }

    boolean advises() {
        return body.kind() == BodyKind.ADVISORY_COUNCIL;
    }

    /** Whether the body can approve a matter today but could not without the institution. */
    boolean losesAbilityToApprove() {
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

    boolean affected() {
        return seats.stream().anyMatch(SeatAfterDeparture::leaves);
    }
}
