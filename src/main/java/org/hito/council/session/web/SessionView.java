package org.hito.council.session.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.council.body.Position;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemKind;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.round.web.RoundView;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.Formalities;
import org.hito.council.session.Office;
import org.hito.council.session.SessionMode;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.attendance.Guest;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * A session as the current user may see it.
 *
 * @param notice a description of how it was convened
 * @param secretary the secretary named in the invitation
 * @param officers who presided and took the minutes, oldest first; before the session, who is named to act
 * @param until when it is planned to end
 * @param present seats that are present now
 * @param seats filled seats of the body
 * @param quorum seats required for an item from which nobody is recused
 * @param grounds why it was cancelled
 * @param may the actions that the user may take now: attendance, cancel, add, arrange, move, relocate, remark, close,
 *     apologies, officers, approve-agenda
 */
public record SessionView(
        UUID id,
        RoundView.Named body,
        SessionStatus status,
        SessionMode mode,
        String place,
        String notice,
        boolean secondCall,
        Who secretary,
        List<OfficerView> officers,
        Formalities formalities,
        Who convenedBy,
        OffsetDateTime convenedAt,
        OffsetDateTime planned,
        OffsetDateTime until,
        @Nullable OffsetDateTime started,
        @Nullable OffsetDateTime ended,
        int present,
        int seats,
        int quorum,
        @Nullable String grounds,
        List<SeatLine> attendance,
        List<PointView> agenda,
        List<RemarkView> remarks,
        List<String> may) {

    /** A URL, with its scheme or as people copy it: "meet.google.com/abc". */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?i)(?:https?://|(?<![\\w@.-])(?:[a-z0-9-]+\\.)+[a-z]{2,}/)" + "[^\\s<>\"]*[^\\s<>\".,;:)]");

    /** @param person user name */
    public record Who(String person, String name) {}

    /** @param until null while the person holds the office, and if they held it to the end */
    public record OfficerView(
            Office office,
            Who who,
            boolean acting,
            OffsetDateTime from,
            @Nullable OffsetDateTime until) {}

    /**
     * @param holder who holds the seat, or null for a vacant one
     * @param substitute who may attend instead
     * @param attends the current or last attendee, or null if there was none
     * @param now the current attendance mode
     * @param mine the user is its holder or substitute
     * @param arrived the first arrival for this seat
     * @param stays all periods of attendance
     * @param excused the holder sent apologies
     * @param apologies their text; shown only to the chair, the secretary and the holder
     */
    public record SeatLine(
            UUID seat,
            Position position,
            String institution,
            @Nullable Who holder,
            @Nullable Who substitute,
            @Nullable Who attends,
            AttendanceChoice mode,
            AttendanceChoice now,
            @Nullable OffsetDateTime arrived,
            @Nullable OffsetDateTime left,
            List<StayView> stays,
            boolean mine,
            boolean excused,
            @Nullable String apologies) {}

    /**
     * A period in which a person attended for a seat.
     *
     * @param until null if they stayed to the end
     */
    public record StayView(
            Who who,
            AttendanceChoice mode,
            OffsetDateTime from,
            @Nullable OffsetDateTime until) {}

    /**
     * An agenda item.
     *
     * @param text the matter's text, if no round shows it yet; null if the documents are hidden from the user
     * @param round the round with the documents, ballot and count: the session's own, or the written vote that was postponed
     *     to it
     * @param opened the round is the session's own
     * @param present seats that are present and may vote, as of the end of the item; 0 before
     * @param needed seats that its quorum required at that moment
     * @param possible sentences on the outcomes still possible, or on the result
     * @param consentUntil when it counts as approved unless a member objects, or null
     * @param cast ballots so far, of {@code seats} that may vote
     * @param chosen names of the winning options; null for a yes-or-no matter, and until it is closed
     * @param conditions those of its approval, in their present state; empty if the documents are hidden from the user
     * @param recusals who may not vote, by institution
     * @param voted the user has voted, or their hand was recorded
     * @param onlyInSession it is never voted on in writing
     * @param place from 1, in agenda order; {@code number} is the item's fixed identifier
     * @param heard it is for information only; {@code count} ends it
     * @param last it stays at the end of the agenda
     * @param presenter who presents it, or null
     * @param minutes its planned duration, or null
     * @param secret the ballots are secret
     * @param papers the documents to read beforehand; empty if they are hidden from the user
     * @param guests guests who attend for this item
     * @param choice the options, or null for a yes-or-no matter
     * @param awaited names of those present who may vote on the open item and have not
     * @param silent names of those present who do not vote on the open item
     * @param may the actions that the user may take now: vote, open, leave-out, hands, unanimous-hands, count, object,
     *     propose-consent, object-to-consent, paper, guest
     */
    public record PointView(
            int number,
            UUID item,
            String title,
            ItemKind kind,
            RoundView.@Nullable Named initiative,
            AgendaStatus status,
            @Nullable String text,
            boolean papersClosed,
            @Nullable UUID round,
            boolean opened,
            int present,
            int needed,
            List<String> possible,
            @Nullable OffsetDateTime consentUntil,
            int cast,
            int seats,
            Map<Vote, Integer> votes,
            @Nullable Outcome outcome,
            @Nullable List<String> chosen,
            List<DecidedCondition> conditions,
            @Nullable String grounds,
            List<RecusalLine> recusals,
            List<HandView> hands,
            boolean voted,
            boolean onlyInSession,
            int place,
            boolean heard,
            boolean last,
            @Nullable String presenter,
            @Nullable Integer minutes,
            boolean secret,
            List<ItemDocument> papers,
            List<Guest> guests,
            RoundView.@Nullable ChoiceView choice,
            List<String> awaited,
            List<String> silent,
            @Nullable DisputeView dispute,
            List<String> may) {

        public boolean may(String act) {
            return AsOfTime.read() == null && may.contains(act);
        }

        public boolean open() {
            return status == AgendaStatus.OPEN;
        }

        /** Whether a hand that still counts has an objection which the user may see. */
        public boolean objected() {
            return hands.stream().anyMatch(it -> it.objection() != null && !it.changed());
        }

        /** Whether counting now would lose a vote or the decision, or override an objection. */
        public boolean countNeedsConfirmation() {
            return !heard && (objected() || !awaited.isEmpty() || present < needed);
        }

        private String state() {
            return "" + status.ordinal() + hands.size() + (may("count") ? "c" : "") + (objected() ? "o" : "");
        }

        /** The key of the agenda item's status badge. */
        public String badge() {
            return status.badge(heard, outcome, chosen);
        }
    }

    public record RecusalLine(String institution, RecusalKind kind) {}

    /**
     * A vote by show of hands.
     *
     * @param vote null while only the member and the person who recorded it may see it
     * @param option name of the option in a single choice, or null
     * @param changed the member has voted otherwise since
     * @param mine it is the user's own
     */
    public record HandView(
            UUID seat,
            String institution,
            @Nullable String name,
            @Nullable Vote vote,
            @Nullable String option,

            @Schema(description = "The reasons that were recorded in the reader's own name") @Nullable
            String grounds,

            String recordedBy,
            OffsetDateTime at,
            @Nullable String objection,
            boolean changed,
            boolean mine) {}

    /**
     * @param by who typed it
     * @param member whose statement it is, if the chair or the secretary typed it for them; otherwise null
     */
    public record RemarkView(
            Who by,
            OffsetDateTime at,
            String text,
            @Nullable Who member) {}

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }

    /** The link for joining online: the first URL in the place, or null. */
    public @Nullable String link() {
        Matcher address = ADDRESS.matcher(place);
        if (!address.find()) {
            return null;
        }
        String found = address.group();
        return found.matches("(?i)https?://.*") ? found : "https://" + found;
    }

    /** The place without that URL. */
    public String room() {
        return ADDRESS.matcher(place).replaceFirst("").replaceAll("^[\\s·,;:(-]+|[\\s·,;:(-]+$", "");
    }

    public boolean ahead() {
        return status.upcomingOrRunning();
    }

    /** The key of the session's status badge. */
    public String badge() {
        return status == SessionStatus.OPEN ? "UNDER_WAY" : status.name();
    }

    /** A fingerprint that changes whenever the page's available actions do. */
    public String state() {
        return status + "-" + present + "-" + officers.size()
                + agenda.stream().map(it -> "-" + it.state()).collect(Collectors.joining());
    }

    /** The point that comes next, or null. */
    public @Nullable PointView next() {
        return agenda.stream()
                .filter(it -> it.status() == AgendaStatus.WAITING)
                .findFirst()
                .orElse(null);
    }

    /** Whether an open agenda item prevents the chair or secretary from closing the session. */
    public boolean held() {
        return status == SessionStatus.OPEN && now() != null && may("attendance") && !may("close");
    }

    /** The point that is open now, or null. */
    public @Nullable PointView now() {
        return agenda.stream().filter(PointView::open).findFirst().orElse(null);
    }

    public @Nullable SeatLine mySeat() {
        return attendance.stream().filter(SeatLine::mine).findFirst().orElse(null);
    }

    /** The stored values of the attendance form, by parameter name. There are none before the session begins. */
    public Map<String, AttendanceChoice> attendanceValues() {
        return status == SessionStatus.CONVENED
                ? Map.of()
                : attendance.stream().collect(Collectors.toMap(it -> "seat-" + it.seat(), SeatLine::now));
    }

    /** The members and substitutes who have attended so far. */
    public List<Who> attendees() {
        return attendance.stream()
                .flatMap(it -> it.stays().stream())
                .map(StayView::who)
                .distinct()
                .toList();
    }
}
