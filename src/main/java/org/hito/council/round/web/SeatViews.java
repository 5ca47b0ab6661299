package org.hito.council.round.web;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.Ballot;
import org.hito.council.round.RecusalClaim;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundPermissions;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;

/** Builds the views of a round's seats and ballots for one user. */
final class SeatViews {

    private final Round round;
    private final Map<UUID, PersonView> people;
    private final UUID reader;
    private final boolean documentsRestricted;
    private final boolean ballotsRead;
    private final Set<UUID> parts;
    private final CommunityCalendar calendar;

    /** @param parts seats and claims that the user may act on */
    SeatViews(
            Round round,
            Map<UUID, PersonView> people,
            RoundPermissions reader,
            Set<UUID> parts,
            CommunityCalendar calendar) {
        this.round = round;
        this.people = people;
        this.reader = reader.person();
        this.documentsRestricted = reader.documentsHidden(round);
        this.ballotsRead = reader.readsBallots(round) && !documentsRestricted;
        this.parts = parts;
        this.calendar = calendar;
    }

    List<RoundView.SeatView> all() {
        return round.roll().stream().map(this::seat).toList();
    }

    private RoundView.SeatView seat(RollSeat seat) {
        PersonView holder = person(seat.holder());
        PersonView substitute = person(seat.substitute());
        Ballot ballot = seat.counted();
        return new RoundView.SeatView(
                seat.seat(),
                seat.position(),
                seat.institution(),
                seat.sector(),
                holder == null ? null : holder.username(),
                holder == null ? null : holder.displayName(),
                seat.isOf(reader) && !seat.vacated(),
                seat.interested(),
                seat.recused(),
                seat.recusal() == null ? null : seat.recusal().kind(),
                whyRecused(seat),
                seat.voted(),
                ballot == null || !(ballotsRead || seat.isOf(reader)) ? null : ballot(seat, ballot),
                substitute == null ? null : substitute.username(),
                substitute == null ? null : substitute.displayName(),
                seat.attending(),
                seat.claims().stream().map(this::claim).toList(),
                seat.predecessor() == null ? null : name(seat.predecessor()),
                seat.vacated(),
                round.open() && seat.awaited() && holder != null && !holder.enabled());
    }

    /** Returns null for an upheld claim, whose reasons are shown with the claim. */
    private @Nullable String whyRecused(RollSeat seat) {
        RollSeat.Recusal recusal = seat.recusal();
        boolean read = seat.isOf(reader) || ballotsRead;
        return recusal == null || recusal.kind() == RecusalKind.CLAIMED || !read ? null : recusal.grounds();
    }

    private RoundView.BallotView ballot(RollSeat seat, Ballot ballot) {
        return new RoundView.BallotView(
                ballot.vote(),
                ballot.grounds(),
                ballot.steps(),
                ballot.conditions(),
                ChoiceViews.names(round, ballot),
                ChoiceViews.marked(ballot),
                calendar.at(ballot.castAt()),
                ballot.changedAt() == null ? null : calendar.at(ballot.changedAt()),
                seat.votedBySubstitute() ? name(ballot.person()) : null,
                ballot.way());
    }

    private RoundView.ClaimView claim(RecusalClaim claim) {
        RecusalClaim.Ruling ruling = claim.ruling();
        return new RoundView.ClaimView(
                claim.id(),
                name(claim.claimedBy()),
                claim.grounds(),
                calendar.at(claim.at()),
                ruling == null ? null : ruling.upheld(),
                ruling == null ? null : name(ruling.by()),
                ruling == null ? null : ruling.reasons(),
                parts.contains(claim.id()));
    }

    private @Nullable PersonView person(@Nullable UUID id) {
        return id == null ? null : people.get(id);
    }

    private String name(UUID id) {
        PersonView person = people.get(id);
        return person == null ? "" : person.displayName();
    }
}
