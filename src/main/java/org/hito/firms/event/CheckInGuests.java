package org.hito.firms.event;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Target;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.SimpleTypeConverter;

/**
 * Records who attended a firm event. Several phones may send marks, some of them late after working offline. For each firm
 * the mark that was made last counts, and a repeated mark changes nothing.
 */
@CommandRoute(
        name = "mark-guests",
        summary = "Record who attended; a firm's latest mark counts, and a repeated mark changes nothing",
        page = "/encounters/{id}/door",
        api = "POST /api/encounters/{id}/guests",
        operation = "door_mark",
        back = "/encounters/{id}/door")
public class CheckInGuests implements InputCommand<FirmEvent, CheckInRequest, CheckInGuests.Guests> {

    private static final int MAX_NAME_LENGTH = 200;

    /** An older mark counts as this old. */
    private static final Duration MAX_AGE = Duration.ofDays(60);

    /** The guest list, by name. */
    public record Guests(List<Guest> items) {}

    /**
     * @param firm null for a firm that came unannounced and is known only by name
     * @param ago an age instead of a time, because the clock of a phone may be wrong
     */
    private record Mark(@Nullable UUID firm, @Nullable String name, boolean came, Duration ago) {}

    private final FirmEvents firmEvents;
    private final GuestTable guests;
    private final AttendanceCalls calls;
    private final ParticipantRegister register;
    private final Organisations organisations;
    private final TeamAccess team;
    private final FirmEventAuditWriter auditLog;
    private final Clock clock;

    CheckInGuests(
            FirmEvents firmEvents,
            GuestTable guests,
            AttendanceCalls calls,
            ParticipantRegister register,
            Organisations organisations,
            TeamAccess team,
            FirmEventAuditWriter auditLog,
            Clock clock) {
        this.firmEvents = firmEvents;
        this.guests = guests;
        this.calls = calls;
        this.register = register;
        this.organisations = organisations;
        this.team = team;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Also permitted after the event, because a phone may reconnect late. */
    @Override
    public Permission permission(FirmEvent it) {
        return team.permission(it.initiative());
    }

    @Override
    public Permission precondition(FirmEvent it) {
        return Permission.granted()
                .unless(
                        it.status() == FirmEventStatus.CALLED_OFF,
                        () -> new StateConflict("problem.encounter-called-off"));
    }

    /** A browser without JavaScript sends one mark at a time. */
    @Override
    public CheckInRequest fromPage(Target target) {
        Boolean came = new SimpleTypeConverter().convertIfNecessary(target.parameter("came"), Boolean.class);
        return new CheckInRequest(
                List.of(new CheckInRequest.CheckInMark(target.parameter("firm"), target.parameter("name"), came, null)),
                null);
    }

    /** Without marks, this only returns the current list. */
    @Override
    public Guests execute(FirmEvent it, CheckInRequest input, InputCheck check) {
        List<Mark> marks = marks(Objects.requireNonNullElse(input.marks(), List.of()), check);
        check.validate();
        if (!marks.isEmpty()) {
            firmEvents.begun(it).require();
        }
        UUID firmEventId = it.id();
        Set<UUID> known =
                guests.of(firmEventId).stream().map(guest -> guest.firm().id()).collect(Collectors.toSet());
        Instant now = clock.instant();
        long changed = marks.stream()
                .filter(mark -> guests.mark(firmEventId, firm(it, mark, known), mark.came(), now.minus(mark.ago())))
                .count();
        if (changed > 0) {
            auditLog.checkedIn(it, (int) changed);
            calls.endAfterCheckIn(it);
        }
        return new Guests(guests.of(firmEventId));
    }

    private static List<Mark> marks(List<CheckInRequest.CheckInMark> sent, InputCheck check) {
        List<Mark> marks = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            CheckInRequest.CheckInMark it = sent.get(i);
            long ago = Math.max(0, Objects.requireNonNullElse(it.ago(), 0L));
            UUID firm = it.firm() == null ? null : Ids.of(it.firm(), "problem.no-guest");
            marks.add(new Mark(
                    firm,
                    firm == null ? check.line("marks[" + i + "].name", it.name(), MAX_NAME_LENGTH) : null,
                    !Boolean.FALSE.equals(it.came()),
                    Duration.ofSeconds(Math.min(ago, MAX_AGE.toSeconds()))));
        }
        return marks;
    }

    private UUID firm(FirmEvent it, Mark mark, Set<UUID> known) {
        if (mark.firm() != null) {
            UUID firm = organisations.mergedInto(mark.firm()).orElse(mark.firm());
            if (!known.contains(firm)) {
                throw new NotFound("problem.no-guest");
            }
            return firm;
        }
        UUID firm = named(it, String.valueOf(mark.name()).strip());
        guests.addUnannounced(it.id(), firm);
        return firm;
    }

    /** Returns the participant with this name, which is registered if it is new. */
    UUID named(FirmEvent it, String name) {
        UUID meant = register.resolve(it.initiative(), name).orElse(null);
        boolean isParticipant = register.of(it.initiative()).stream()
                .anyMatch(participant -> participant.organisation().equals(meant));
        return meant != null && isParticipant ? meant : registered(it, name);
    }

    /** Adds an unknown firm to the initiative's register. The eligibility rules decide whether it takes part. */
    private UUID registered(FirmEvent it, String name) {
        register.register(it.initiative(), List.of(OrganisationFacts.named(name, ActorKind.FIRM)));
        return register.resolve(it.initiative(), name).orElseThrow();
    }
}
