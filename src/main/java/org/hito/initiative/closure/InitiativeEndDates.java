package org.hito.initiative.closure;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up the last day of closed initiatives. Their data are shown as of that day. */
@Component
public class InitiativeEndDates {

    private final Initiatives initiatives;
    private final CommunityCalendar calendar;

    InitiativeEndDates(Initiatives initiatives, CommunityCalendar calendar) {
        this.initiatives = initiatives;
        this.calendar = calendar;
    }

    /** Null if the initiative is not closed. */
    public @Nullable LocalDate of(UUID initiative) {
        return of(initiatives.get(initiative));
    }

    public @Nullable LocalDate of(Initiative initiative) {
        Instant closed = initiative.closedAt();
        return closed == null || initiative.status() != InitiativeStatus.CLOSED ? null : calendar.dayOf(closed);
    }

    /** The last days of the closed ones among these initiatives. */
    public Map<UUID, LocalDate> ofClosed(Set<UUID> ids) {
        Map<UUID, LocalDate> days = new HashMap<>();
        initiatives.all(ids).forEach(it -> Optional.ofNullable(of(it)).ifPresent(day -> days.put(it.id(), day)));
        return days;
    }
}
