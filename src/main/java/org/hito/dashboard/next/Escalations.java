package org.hito.dashboard.next;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.dashboard.next.OpenItemFinder.Kind;
import org.hito.dashboard.next.OpenItemFinder.OpenItem;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.WorkingDays;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Escalates stalled work, which is open but has no workflow task: assigns it to the people who can act on it, and also to
 * the next level up if they do not act in time.
 */
@Component
public class Escalations {

    /** Hito's own choice: the working days that each level has before the next is notified. */
    private static final int PATIENCE = 5;

    private static final Set<TeamRole> ANSWERING = Set.of(TeamRole.DIRECTOR, TeamRole.SECRETARY);

    public enum EscalationLevel {
        CHAIR,
        DIRECTOR,
        SECRETARY,
        ADMINISTRATOR,
        EXTERNAL_SYSTEM
    }

    /** @param until the date on which the next level is notified, or null if there is none */
    public record Escalation(
            OpenItem left,
            EscalationLevel rung,
            Set<UUID> people,
            @Nullable LocalDate until) {}

    private final OpenItemFinder open;
    private final Bodies bodies;
    private final Team team;
    private final People people;
    private final WorkingDays days;
    private final CommunityCalendar calendar;

    Escalations(
            OpenItemFinder open,
            Bodies bodies,
            Team team,
            People people,
            WorkingDays days,
            CommunityCalendar calendar) {
        this.open = open;
        this.bodies = bodies;
        this.team = team;
        this.people = people;
        this.days = days;
        this.calendar = calendar;
    }

    /** Returns the deadline for a person who was notified at the given time. */
    public Instant deadline(Instant notified) {
        return days.endOfWorkingDay(PATIENCE, notified);
    }

    public List<Escalation> all() {
        return charges(open.all()).toList();
    }

    /** Returns the items assigned to the current user. */
    List<Escalation> mine() {
        PersonView person = people.current();
        Set<UUID> chaired = bodies.chairedBy(person.id());
        boolean answers =
                !chaired.isEmpty() || team.rolesOf(person.id()).stream().anyMatch(ANSWERING::contains);
        return charges(Stream.concat(
                                answers ? open.of(person.id(), chaired).stream() : Stream.empty(),
                                person.has(Role.ADMINISTRATOR) ? open.first().stream() : Stream.empty())
                        .distinct()
                        .sorted(Comparator.comparing(OpenItem::since))
                        .toList())
                .filter(it -> it.people().contains(person.id()))
                .toList();
    }

    /** Returns the escalations of the given initiatives. */
    public List<Escalation> in(Collection<UUID> initiatives) {
        return charges(open.in(initiatives)).toList();
    }

    /** Returns each item of one initiative with its first level only. */
    List<Escalation> in(UUID initiative) {
        List<OpenItem> left = open.in(List.of(initiative));
        Map<UUID, List<Team.Member>> teams = teams(left);
        return left.stream().flatMap(it -> of(it, teams).stream().limit(1)).toList();
    }

    private Stream<Escalation> charges(List<OpenItem> left) {
        Map<UUID, List<Team.Member>> teams = teams(left);
        return left.stream().flatMap(it -> of(it, teams).stream());
    }

    private Map<UUID, List<Team.Member>> teams(List<OpenItem> left) {
        return team
                .of(left.stream()
                        .flatMap(it -> Stream.ofNullable(it.initiative()))
                        .collect(Collectors.toSet()))
                .stream()
                .collect(Collectors.groupingBy(Team.Member::initiative));
    }

    private List<Escalation> of(OpenItem left, Map<UUID, List<Team.Member>> teams) {
        if (left.kind() == Kind.EXTERNAL) {
            return List.of(new Escalation(left, EscalationLevel.EXTERNAL_SYSTEM, Set.of(), null));
        }
        List<Escalation> charges = new ArrayList<>();
        Instant notifiedAt = left.since();
        UUID initiative = left.initiative();
        List<Team.Member> members = initiative == null ? List.of() : teams.getOrDefault(initiative, List.of());
        for (EscalationLevel rung : escalationLevels(left.kind())) {
            Set<UUID> holders = holders(rung, left, members);
            // A vacant level is skipped at once.
            if (!holders.isEmpty() && !calendar.dayOf(notifiedAt).isAfter(calendar.today())) {
                notifiedAt = deadline(notifiedAt);
                charges.add(new Escalation(
                        left,
                        rung,
                        holders,
                        rung == EscalationLevel.ADMINISTRATOR ? null : calendar.dayOf(notifiedAt)));
            }
        }
        return charges;
    }

    private static List<EscalationLevel> escalationLevels(Kind kind) {
        return kind == Kind.MATTER
                ? List.of(EscalationLevel.CHAIR, EscalationLevel.SECRETARY, EscalationLevel.ADMINISTRATOR)
                : List.of(EscalationLevel.DIRECTOR, EscalationLevel.ADMINISTRATOR);
    }

    private Set<UUID> holders(EscalationLevel rung, OpenItem left, List<Team.Member> members) {
        return switch (rung) {
            case EXTERNAL_SYSTEM -> Set.of();
            case CHAIR -> left.body() == null ? Set.of() : chair(left.body());
            case DIRECTOR -> having(TeamRole.DIRECTOR, members);
            case SECRETARY -> having(TeamRole.SECRETARY, members);
            case ADMINISTRATOR ->
                people.withRole(Role.ADMINISTRATOR).stream().map(PersonView::id).collect(Collectors.toSet());
        };
    }

    private Set<UUID> chair(UUID body) {
        return bodies.seats(body).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .map(Seat::holder)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private static Set<UUID> having(TeamRole role, List<Team.Member> members) {
        return members.stream()
                .filter(it -> it.role() == role)
                .map(Team.Member::person)
                .collect(Collectors.toSet());
    }
}
