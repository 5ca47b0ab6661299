package org.hito.operation.founding;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.body.Seat;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.OverviewFollowUps;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.sql.PageLimit;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.task.MyTasks;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Shows which of an initiative's planned structures (advisory council, director, working groups) exist to anyone who sees
 * it, and the next steps to its team.
 */
@Component
@Order(1)
public class ReadFoundings implements OverviewFollowUps {

    private static final Map<Founded, String> TASKS = Map.of(
            Founded.ADVISERS, "name-advisers", Founded.DIRECTION, "appoint-director", Founded.GROUPS, "propose-groups");

    private final InitiativeAccess access;
    private final Foundings foundings;
    private final FoundingProgress progress;
    private final AdvisersDraft draft;
    private final Appointments appointments;
    private final DirectorProfileLabels profile;
    private final WorkingGroups groups;
    private final MyTasks tasks;
    private final People people;
    private final DateFormatter dateFormatter;
    private final MessageSource messages;
    private final Commands commands;

    ReadFoundings(
            InitiativeAccess access,
            Foundings foundings,
            FoundingProgress progress,
            AdvisersDraft draft,
            Appointments appointments,
            DirectorProfileLabels profile,
            WorkingGroups groups,
            MyTasks tasks,
            People people,
            DateFormatter dateFormatter,
            MessageSource messages,
            Commands commands) {
        this.access = access;
        this.foundings = foundings;
        this.progress = progress;
        this.draft = draft;
        this.appointments = appointments;
        this.profile = profile;
        this.groups = groups;
        this.tasks = tasks;
        this.people = people;
        this.dateFormatter = dateFormatter;
        this.messages = messages;
        this.commands = commands;
    }

    public FoundingView of(UUID id) {
        Initiative initiative = access.visible(id);
        Map<String, String> mine = tasks.page(id, MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                .collect(Collectors.toMap(
                        MyTasks.TaskView::definition, MyTasks.TaskView::id, (earlier, later) -> earlier));
        return new FoundingView(
                id,
                foundings.of(id).stream().map(it -> thing(initiative, it, mine)).toList());
    }

    private FoundingView.FoundingItem thing(Initiative initiative, Founding founding, Map<String, String> mine) {
        boolean exists = progress.exists(initiative, founding.thing());
        List<String> details = details(initiative, founding.thing());
        return new FoundingView.FoundingItem(
                founding.thing(),
                exists,
                statusText(initiative, founding.thing(), exists, details.size()),
                details,
                mine.get(TASKS.get(founding.thing())),
                commands.may(new ReopenFounding.Subject(initiative, founding)));
    }

    private List<String> details(Initiative initiative, Founded thing) {
        return switch (thing) {
            case ADVISERS -> advisers(progress.advisers(initiative));
            case DIRECTION ->
                appointments
                        .last(initiative.id())
                        .map(it -> profile.of(it.profile()))
                        .orElse(List.of());
            case GROUPS ->
                groups.of(initiative.id()).stream()
                        .filter(WorkingGroup::open)
                        .map(WorkingGroup::theme)
                        .toList();
        };
    }

    private List<String> advisers(List<Seat> seats) {
        Map<UUID, PersonView> names =
                people.all(seats.stream().map(Seat::holder).toList());
        return seats.stream()
                .flatMap(it -> Stream.ofNullable(names.get(it.holder()))
                        .map(person -> person.displayName() + ", " + it.institution()))
                .toList();
    }

    private String statusText(Initiative initiative, Founded thing, boolean exists, int number) {
        return switch (thing) {
            case ADVISERS -> text("founding.told.ADVISERS", number) + accounts(initiative, exists);
            case DIRECTION ->
                appointments
                        .last(initiative.id())
                        .filter(it -> exists)
                        .map(it -> text(
                                "founding.told.DIRECTION",
                                people.find(it.person())
                                        .map(PersonView::displayName)
                                        .orElse(""),
                                dateFormatter.day(it.since()),
                                dateFormatter.day(it.until())))
                        .orElseGet(() -> text("founding.told.nobody"));
            case GROUPS -> text("founding.told.GROUPS", number);
        };
    }

    private String accounts(Initiative initiative, boolean exists) {
        List<String> names = exists ? List.of() : draft.withoutAccount(initiative.id());
        return names.isEmpty() ? "" : " " + text("founding.told.accounts", String.join(", ", names));
    }

    @Override
    public List<Line> linesFor(Initiative initiative) {
        List<String> missing = foundings.of(initiative.id()).isEmpty() ? List.of() : progress.missing(initiative.id());
        if (missing.isEmpty()) {
            return List.of();
        }
        return List.of(new Line(
                text("founding.title"),
                text("founding.some-missing", missing.size()),
                "/initiatives/" + initiative.id() + "/founding"));
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
