package org.hito.operation.founding;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.AddSeat;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.Seat;
import org.hito.initiative.DesignedThings;
import org.hito.initiative.FirmsOfCluster;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.CommunityCalendar;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.springframework.stereotype.Component;

/** How far the design of an initiative exists, read from what is really there: whoever founded it, and by which way. */
@Component
public class FoundedSoFar implements DesignedThings {

    private final Initiatives initiatives;
    private final Bodies bodies;
    private final Appointments appointments;
    private final WorkingGroups groups;
    private final Foundings foundings;
    private final Design design;
    private final CommunityCalendar calendar;

    FoundedSoFar(
            Initiatives initiatives,
            Bodies bodies,
            Appointments appointments,
            WorkingGroups groups,
            Foundings foundings,
            Design design,
            CommunityCalendar calendar) {
        this.initiatives = initiatives;
        this.bodies = bodies;
        this.appointments = appointments;
        this.groups = groups;
        this.foundings = foundings;
        this.design = design;
        this.calendar = calendar;
    }

    @Override
    public List<String> missing(UUID id) {
        Initiative initiative = initiatives.get(id);
        List<String> missing = new ArrayList<>();
        if (!there(initiative, Founded.ADVISERS)) {
            missing.add(
                    advisers(initiative).isEmpty() ? "founding.missing.ADVISERS" : "founding.missing.SOME_ADVISERS");
        }
        if (!there(initiative, Founded.DIRECTION)) {
            missing.add("founding.missing.DIRECTION");
        }
        if (!there(initiative, Founded.GROUPS)) {
            missing.add("founding.missing.GROUPS");
        }
        return missing;
    }

    boolean there(Initiative initiative, Founded thing) {
        return switch (thing) {
            case ADVISERS ->
                AddSeat.full(BodyKind.ADVISORY_COUNCIL, advisers(initiative).size());
            case DIRECTION ->
                appointments
                        .last(initiative.id())
                        .filter(it -> it.person().equals(initiative.director()) && !calendar.past(it.until()))
                        .isPresent();
            case GROUPS ->
                decided(initiative.id()) || groupsToCome(initiative.id()).isEmpty();
        };
    }

    /** Whoever takes a group out of the proposal has decided that there is none. */
    private boolean decided(UUID initiative) {
        return foundings.of(initiative, Founded.GROUPS).filter(it -> !it.open()).isPresent();
    }

    /** Seats of the advisory council that somebody holds. */
    List<Seat> advisers(Initiative initiative) {
        UUID body = initiative.advisoryBody();
        return body == null
                ? List.of()
                : bodies.seats(body).stream().filter(it -> it.holder() != null).toList();
    }

    /** Groups that were designed and that nobody has formed, by whatever spelling of their theme. */
    List<Design.Group> groupsToCome(UUID initiative) {
        Set<String> formed = groups.of(initiative).stream()
                .map(WorkingGroup::theme)
                .map(FirmsOfCluster::plain)
                .collect(Collectors.toSet());
        return design.groups(initiative).stream()
                .filter(it -> formed.add(FirmsOfCluster.plain(it.theme())))
                .toList();
    }
}
