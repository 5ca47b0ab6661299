package org.hito.workflow.teamwork;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The team of an initiative, as the people who can get a to-do or be mentioned. */
@Component
public class Colleagues {

    private final Team team;
    private final Initiatives initiatives;
    private final People people;
    private final InAppNotifications inAppNotifications;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final JdbcClient jdbc;

    Colleagues(
            Team team,
            Initiatives initiatives,
            People people,
            InAppNotifications inAppNotifications,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            JdbcClient jdbc) {
        this.team = team;
        this.initiatives = initiatives;
        this.people = people;
        this.inAppNotifications = inAppNotifications;
        this.events = events;
        this.currentUser = currentUser;
        this.jdbc = jdbc;
    }

    /** Members who can sign in, by name. The current user is included. */
    public List<PersonView> of(UUID initiative) {
        return people.all(team.of(initiative).stream().map(Team.Member::person).toList()).values().stream()
                .filter(PersonView::enabled)
                .sorted(Comparator.comparing(PersonView::displayName))
                .toList();
    }

    /** The names of the same people in one statement, because every page with a comment form needs them. */
    List<Colleague> mentionable(UUID initiative) {
        return jdbc.sql("""
                        SELECT DISTINCT p.id, p.username, p.display_name FROM %s m JOIN person_view p ON p.id = m.person
                        WHERE m.initiative = ? AND m.role <> 'SERVICE_ACCOUNT' AND p.enabled ORDER BY p.display_name
                        """.formatted(Team.TODAY))
                .param(initiative)
                .query(Rows.of(Colleague.class))
                .list();
    }

    boolean mayRead(UUID initiative) {
        PersonView person = people.current();
        return person.has(Role.AUDITOR) || team.has(initiative, person.id());
    }

    /** Every team member may write, unless the initiative is on hold or closed. */
    Permission permission(UUID initiative) {
        return Permission.granted()
                .unless(
                        !team.has(initiative, people.current().id()),
                        () -> new NotAllowed("problem.teamwork-only-team"))
                .and(initiatives.status(initiative).workPermission());
    }

    /** Notifies those of the people who belong to the team, except the current user. */
    public void send(String event, UUID initiative, Collection<UUID> to, String title, String path) {
        send(event, initiative, to, () -> title, path);
    }

    /** The same, for a title that depends on the current language. */
    public void send(String event, UUID initiative, Collection<UUID> to, Supplier<String> title, String path) {
        UUID sender = currentUser.get().person();
        String senderName = Optional.ofNullable(sender)
                .flatMap(people::find)
                .map(PersonView::displayName)
                .orElse("");
        Set<UUID> recipients = team.of(initiative).stream()
                .map(Team.Member::person)
                .filter(it -> to.contains(it) && !it.equals(sender))
                .collect(Collectors.toSet());
        if (recipients.isEmpty()) {
            return;
        }
        inAppNotifications.put(
                recipients.stream()
                        .map(it -> InAppNotifications.key("person", it))
                        .toList(),
                event,
                Map.of(
                        "sender",
                        senderName,
                        "title",
                        title.get(),
                        "name",
                        initiatives.get(initiative).name(),
                        "path",
                        path),
                initiative);
        events.publishEvent(new ColleaguesAddressed(event, initiative, recipients, senderName, title, path, () -> ""));
    }
}
