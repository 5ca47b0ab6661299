package org.hito.operation.founding;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.AddSeat;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.Seat;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.MissingBodiesAndPosts;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.springframework.stereotype.Component;

/**
 * Determines which of an initiative's planned structures (advisory council, director, working groups) already exist. It
 * reads the actual records, regardless of how they were created.
 */
@Component
class FoundingProgress implements MissingBodiesAndPosts {

    private final Initiatives initiatives;
    private final Bodies bodies;
    private final Appointments appointments;
    private final WorkingGroups groups;
    private final Foundings foundings;
    private final Design design;
    private final CommunityCalendar calendar;

    FoundingProgress(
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
    public List<PlannedItem> planned(UUID id) {
        Initiative initiative = initiatives.get(id);
        return Stream.of(Founded.ADVISERS, Founded.DIRECTION, Founded.GROUPS)
                .map(it -> item(initiative, it))
                .toList();
    }

    private PlannedItem item(Initiative initiative, Founded thing) {
        return switch (thing) {
            case ADVISERS -> {
                int seated = advisers(initiative).size();
                boolean full = AddSeat.full(BodyKind.ADVISORY_COUNCIL, seated);
                yield full || seated == 0
                        ? item(thing, full, seated, AdvisersDraft.ADVISERS)
                        : new PlannedItem(
                                thing.name(), "founding.missing.SOME_ADVISERS", false, seated, AdvisersDraft.ADVISERS);
            }
            case DIRECTION -> {
                boolean appointed = exists(initiative, thing);
                yield item(thing, appointed, appointed ? 1 : 0, 1);
            }
            case GROUPS -> {
                List<WorkingGroup> formed = groups.of(initiative.id());
                int left = decided(initiative.id())
                        ? 0
                        : unformedGroups(initiative.id(), formed).size();
                yield item(thing, left == 0, formed.size(), formed.size() + left);
            }
        };
    }

    private static PlannedItem item(Founded thing, boolean exists, int found, int planned) {
        return new PlannedItem(
                thing.name(), (exists ? "founding.present." : "founding.missing.") + thing, exists, found, planned);
    }

    boolean exists(Initiative initiative, Founded thing) {
        return switch (thing) {
            case ADVISERS ->
                AddSeat.full(BodyKind.ADVISORY_COUNCIL, advisers(initiative).size());
            case DIRECTION ->
                appointments
                        .last(initiative.id())
                        .filter(it -> it.person().equals(initiative.director()) && !calendar.past(it.until()))
                        .isPresent();
            case GROUPS ->
                decided(initiative.id()) || unformedGroups(initiative.id()).isEmpty();
        };
    }

    /** Whether the task for groups is done. Removing a group from the proposal counts as deciding against it. */
    private boolean decided(UUID initiative) {
        return foundings.of(initiative, Founded.GROUPS).filter(it -> !it.open()).isPresent();
    }

    /** The filled seats of the advisory council. */
    List<Seat> advisers(Initiative initiative) {
        UUID body = initiative.advisoryBody();
        return body == null
                ? List.of()
                : bodies.seats(body).stream().filter(it -> it.holder() != null).toList();
    }

    /** The designed groups that are not formed yet. Themes are compared ignoring spelling differences. */
    List<Design.Group> unformedGroups(UUID initiative) {
        return unformedGroups(initiative, groups.of(initiative));
    }

    private List<Design.Group> unformedGroups(UUID initiative, List<WorkingGroup> existing) {
        Set<String> formed = existing.stream()
                .map(WorkingGroup::theme)
                .map(FirmsOfCluster::normalise)
                .collect(Collectors.toSet());
        return design.groups(initiative).stream()
                .filter(it -> formed.add(FirmsOfCluster.normalise(it.theme())))
                .toList();
    }
}
