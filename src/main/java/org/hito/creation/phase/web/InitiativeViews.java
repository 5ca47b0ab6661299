package org.hito.creation.phase.web;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.command.ApiView;
import org.hito.creation.phase.web.InitiativeJson.MemberJson;
import org.hito.creation.phase.web.InitiativeJson.MilestoneJson;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Exclusion;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Milestone;
import org.hito.initiative.Team;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.Outlook;
import org.hito.initiative.schedule.Outlooks;
import org.hito.initiative.schedule.PlanChanges;
import org.hito.initiative.schedule.PlanChanges.PlanChange;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds the {@link InitiativeJson} of an initiative, limited to what the current user may see. */
@Component
public class InitiativeViews implements ApiView<Initiative, InitiativeJson> {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Team team;
    private final People people;
    private final PlanChanges plan;
    private final Outlooks outlooks;
    private final CommunityCalendar calendar;
    private final AsOfReader asOfReader;

    InitiativeViews(
            Initiatives initiatives,
            InitiativeAccess access,
            Team team,
            People people,
            PlanChanges plan,
            Outlooks outlooks,
            CommunityCalendar calendar,
            AsOfReader asOfReader) {
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.people = people;
        this.plan = plan;
        this.outlooks = outlooks;
        this.calendar = calendar;
        this.asOfReader = asOfReader;
    }

    public InitiativeJson of(UUID id) {
        return view(asOfReader.readExisting("initiative", "id", id, () -> seen(id)));
    }

    private Initiative seen(UUID id) {
        Initiative initiative = initiatives.get(id);
        if (access.sight(initiative) == Sight.NONE) {
            throw new NotFound("problem.initiative-not-found");
        }
        return initiative;
    }

    /** In the order of the ids. */
    public List<InitiativeJson> of(List<UUID> ids) {
        Map<UUID, Initiative> found =
                initiatives.all(ids).stream().collect(Collectors.toMap(Initiative::id, Function.identity()));
        Map<UUID, List<PlanChange>> changes = plan.of(ids);
        Map<UUID, Outlook> expected = outlooks.of(List.copyOf(found.values()));
        return ids.stream()
                .map(found::get)
                .map(it ->
                        of(it, changes.getOrDefault(it.id(), List.of()), Objects.requireNonNull(expected.get(it.id()))))
                .toList();
    }

    @Override
    public InitiativeJson view(Initiative initiative) {
        return of(
                initiative,
                plan.of(List.of(initiative.id())).getOrDefault(initiative.id(), List.of()),
                outlooks.of(initiative));
    }

    private InitiativeJson of(Initiative initiative, List<PlanChange> changes, Outlook outlook) {
        return access.sight(initiative) == Sight.NAME
                ? nameOnlyView(initiative)
                : fullView(initiative, changes, outlook);
    }

    private static InitiativeJson nameOnlyView(Initiative initiative) {
        return new InitiativeJson(
                initiative.id().toString(),
                initiative.reference(),
                initiative.name(),
                null,
                null,
                null,
                List.of(),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                null);
    }

    private InitiativeJson fullView(Initiative initiative, List<PlanChange> changes, Outlook outlook) {
        List<Team.Member> members = team.of(initiative.id());
        Map<UUID, PersonView> names =
                people.all(members.stream().map(Team.Member::person).collect(Collectors.toSet()));
        Optional<PersonView> director = people.find(initiative.director());
        return new InitiativeJson(
                initiative.id().toString(),
                initiative.reference(),
                initiative.name(),
                initiative.status(),
                initiative.phase(),
                director.map(PersonView::username).orElse(null),
                initiative.milestones().stream()
                        .map(it -> milestone(
                                it,
                                outlook.of(it.phase()).forecast(),
                                changes.stream()
                                        .filter(change -> change.phase() == it.phase())
                                        .toList()))
                        .toList(),
                director.map(PersonView::displayName).orElse(null),
                initiative.economicActivity(),
                initiative.activityName(),
                initiative.territory(),
                initiative.body() == null ? null : initiative.body().toString(),
                initiative.late(calendar.today()),
                initiative.heldUntil(),
                initiative.launchedOn(),
                initiative.registeredAt(),
                initiative.closedAt(),
                initiative.demo(),
                initiative.exclusion() == Exclusion.ANNULLED,
                initiative.exclusion() == Exclusion.TRIAL,
                members.stream()
                        .flatMap(it -> Optional.ofNullable(names.get(it.person()))
                                .map(person ->
                                        new MemberJson(it.role().name(), person.username(), person.displayName()))
                                .stream())
                        .toList(),
                outlook.launch());
    }

    private MilestoneJson milestone(Milestone milestone, @Nullable DayRange forecast, List<PlanChange> its) {
        if (milestone.undocumented()) {
            return new MilestoneJson(
                    milestone.phase(),
                    milestone.status(),
                    milestone.round(),
                    null,
                    null,
                    null,
                    0,
                    null,
                    true,
                    true,
                    null);
        }
        Instant decided = milestone.decided();
        return new MilestoneJson(
                milestone.phase(),
                milestone.status(),
                milestone.round(),
                milestone.planned(),
                decided,
                its.isEmpty() ? milestone.planned() : its.get(0).before(),
                its.size(),
                decided == null || milestone.broughtIn() || !milestone.status().approved()
                        ? null
                        : !calendar.dayOf(decided).isAfter(milestone.planned()),
                milestone.broughtIn(),
                false,
                forecast);
    }
}
