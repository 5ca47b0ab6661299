package org.hito.initiative.schedule;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.PlanChanges.PlanChange;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reports each milestone's original date, who changed it to what, and whether it was reached on time. */
@Component
public class MilestonePlanHistory {

    /** @param by the name of the user who made the change, or null */
    public record Change(
            LocalDate before, LocalDate after, @Nullable String by, Instant at) {}

    /**
     * @param first the date planned when the initiative was registered
     * @param reached the day of its approval, or null
     * @param elsewhere whether it was decided before the import, in which case it has no plan and is never late
     * @param lateBy working days from the planned date to the approval; 0 if on time, null if not reached yet
     */
    public record Dates(
            Phase phase,
            LocalDate first,
            LocalDate planned,
            @Nullable LocalDate reached,
            boolean elsewhere,
            boolean undocumented,
            @Nullable Integer lateBy,
            List<Change> changes) {}

    private final PlanChanges changes;
    private final People people;
    private final CommunityCalendar calendar;
    private final WorkingDays days;

    MilestonePlanHistory(PlanChanges changes, People people, CommunityCalendar calendar, WorkingDays days) {
        this.changes = changes;
        this.people = people;
        this.calendar = calendar;
        this.days = days;
    }

    public List<Dates> of(Initiative initiative) {
        List<PlanChange> all = changes.of(List.of(initiative.id())).getOrDefault(initiative.id(), List.of());
        Map<UUID, PersonView> names = people.all(
                all.stream().map(PlanChange::person).filter(Objects::nonNull).collect(Collectors.toSet()));
        return initiative.milestones().stream()
                .map(it -> dates(
                        it,
                        all.stream()
                                .filter(change -> change.phase() == it.phase())
                                .map(change -> change(change, names))
                                .toList()))
                .toList();
    }

    private Dates dates(Milestone milestone, List<Change> its) {
        Instant decided = milestone.decided();
        LocalDate reached = milestone.status().approved() && decided != null ? calendar.dayOf(decided) : null;
        return new Dates(
                milestone.phase(),
                its.isEmpty() ? milestone.planned() : its.get(0).before(),
                milestone.planned(),
                reached,
                milestone.broughtIn(),
                milestone.undocumented(),
                reached == null || milestone.broughtIn() ? null : days.late(milestone.planned(), reached),
                its);
    }

    private static Change change(PlanChange change, Map<UUID, PersonView> names) {
        PersonView person = change.person() == null ? null : names.get(change.person());
        return new Change(change.before(), change.after(), person == null ? null : person.displayName(), change.at());
    }
}
