package org.hito.council.body.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.council.body.BodyKind;
import org.hito.council.body.FirmPost;
import org.hito.council.body.Position;
import org.hito.council.body.Sector;
import org.hito.council.rule.CouncilRule;
import org.jspecify.annotations.Nullable;

/**
 * A council or committee with its current seats and voting rule, as pages and the REST API show it.
 *
 * @param rule the voting rule as text
 * @param ruleSentences the same, sentence by sentence
 * @param ruleBeyondSeats the rule's requirements that the currently held seats cannot meet, as text; usually empty
 * @param settings the rule's settings
 * @param initiative the initiative that it belongs to, or null for a body of the community
 * @param retiredOn null while the body is active
 * @param communityCouncil whether new initiatives and model releases go to this council
 */
public record BodyView(
        UUID id,
        BodyKind kind,
        String name,
        List<SeatView> seats,
        String rule,
        List<String> ruleSentences,
        List<String> ruleBeyondSeats,
        CouncilRule settings,
        int ruleVersion,
        @Nullable UUID initiative,
        boolean demo,
        @Nullable LocalDate retiredOn,
        boolean communityCouncil) {

    /**
     * @param person the holder's username, or null for a vacant seat
     * @param post the holder's position in their firm, in an advisory council
     * @param chairFrom the first day of its term as chair, once elected
     * @param outsideCluster in an advisory council, whether the institution is not among the initiative's firms
     * @param firmSeatedTwice in an advisory council, whether its firm has another seat because two firms merged
     * @param accountClosed the holder keeps the seat, but cannot sign in to vote
     */
    @Schema(name = "BodySeat")
    public record SeatView(
            UUID seat,
            Position position,
            String institution,
            Sector sector,
            @Nullable String person,
            @Nullable String name,
            @Nullable LocalDate since,
            @Nullable LocalDate termEnds,
            @Nullable SubstituteView substitute,
            @Nullable FirmPost post,
            @Nullable LocalDate chairFrom,
            boolean outsideCluster,
            boolean firmSeatedTwice,
            boolean accountClosed) {}

    /** Who may vote for the seat when its holder does not. */
    public record SubstituteView(
            String person,
            String name,
            LocalDate since,
            @Nullable LocalDate until,
            boolean accountClosed) {}

    /**
     * A voting rule with its effective date.
     *
     * @param rule the rule as text
     * @param state PAST, IN_FORCE, PLANNED, or OVERRIDDEN if a newer version replaced it before its date
     * @param by the username of the person who set it, or null for a rule from before rules were versioned
     */
    public record RuleView(
            int version,
            LocalDate from,
            String state,
            String rule,
            CouncilRule settings,
            @Nullable String by,
            OffsetDateTime at) {}

    /** A built-in voting rule, with the source that it is modelled on. */
    public record PackView(String id, String rule, List<String> ruleSentences, CouncilRule settings) {}

    public long closedAccounts() {
        return seats.stream().filter(SeatView::accountClosed).count();
    }

    public long filled() {
        return seats.stream().filter(seat -> seat.person() != null).count();
    }
}
