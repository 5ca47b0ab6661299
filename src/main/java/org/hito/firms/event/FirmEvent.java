package org.hito.firms.event;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * An event at which an initiative's firms meet others to do business, or a workshop with them.
 *
 * @param rules the rules for participants, or null
 * @param summary how it went, or why it did not take place; null until it is concluded, and if it was recorded afterwards
 * @param timesAsked the number of sales follow-ups so far
 */
@Schema(name = "Encounter")
public record FirmEvent(
        UUID id,
        UUID initiative,
        EncounterKind kind,
        String name,
        String purpose,
        @Nullable String rules,
        String agenda,
        String place,
        LocalDate firstDay,
        LocalDate lastDay,
        FirmEventStatus status,
        @Nullable String summary,
        int timesAsked,
        UUID person,
        Instant at) {

    public boolean open() {
        return status == FirmEventStatus.CALLED;
    }

    /** Whether it can have business meetings, agreed contacts and sales. */
    public boolean forBusiness() {
        return kind.forBusiness();
    }

    /** Whether it runs, or ran, through its process. A workshop does not, nor does an event that was recorded afterwards. */
    public boolean followedUp() {
        return forBusiness() && (open() || summary != null);
    }

    /** The permission for business meetings, agreed contacts and sales. */
    public Permission businessPermission() {
        return Permission.granted().unless(!forBusiness(), () -> new StateConflict("problem.encounter-workshop"));
    }

    FirmEvent withChanges(ChangeEncounterForm now) {
        return new FirmEvent(
                id,
                initiative,
                kind,
                now.name().strip(),
                now.purpose().strip(),
                now.rules(),
                now.agenda(),
                now.place().strip(),
                now.firstDay(),
                now.end(),
                status,
                summary,
                timesAsked,
                person,
                at);
    }

    /** Whether nothing that guests need to know has changed. */
    boolean sameForGuests(FirmEvent before) {
        return firstDay.equals(before.firstDay)
                && lastDay.equals(before.lastDay)
                && place.equals(before.place)
                && agenda.equals(before.agenda)
                && Objects.equals(rules, before.rules);
    }
}
