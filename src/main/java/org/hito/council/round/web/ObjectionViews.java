package org.hito.council.round.web;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.round.Ballot;
import org.hito.council.round.Objection;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundPermissions;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;

/** Shows the objections of one round as the current user may see them. */
record ObjectionViews(Round round, RoundPermissions reader, Map<UUID, PersonView> people, CommunityCalendar calendar) {

    List<RoundView.ObjectionView> all() {
        return round.objections().stream().map(this::view).toList();
    }

    /** The last one for each seat. */
    List<RoundView.ObjectionView> toCountedVotes() {
        return round.objections().stream()
                .filter(it -> it.standing() && !round.open())
                .collect(Collectors.toMap(Objection::seat, it -> it, (earlier, later) -> later, LinkedHashMap::new))
                .values()
                .stream()
                .map(this::view)
                .toList();
    }

    private RoundView.ObjectionView view(Objection objection) {
        RollSeat seat = round.seat(objection.seat());
        PersonView author = people.get(objection.person());
        boolean readable = objection.person().equals(reader.person())
                || (reader.readsBallots(round) && !reader.documentsHidden(round));
        return new RoundView.ObjectionView(
                seat.seat(),
                author == null ? "" : author.displayName(),
                seat.institution(),
                readable ? objection.grounds() : null,
                calendar.at(objection.at()),
                objection.late(),
                "council.objection." + status(objection, seat));
    }

    private String status(Objection objection, RollSeat seat) {
        if (objection.late()) {
            return "late";
        }
        if (objection.standing()) {
            return round.open() ? "pending" : "counted";
        }
        return seat.votedBy(Ballot.Way.HAND) ? "recorded-again" : "settled";
    }
}
