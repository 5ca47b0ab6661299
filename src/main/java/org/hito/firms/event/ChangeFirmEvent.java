package org.hito.firms.event;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Redirect;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Changes the dates, the place or the texts of a firm event, and notifies the firms while it is open. */
@CommandRoute(
        name = "change-encounter",
        summary = "Change an encounter and notify the firms that are coming",
        page = "/encounters/{id}/changes",
        operation = "encounterChange_change",
        notice = "encounter.change.done")
@CommandForm(title = "encounter.change")
public class ChangeFirmEvent implements FormCommand<FirmEvent, FirmEvent>, Edit<FirmEvent> {
    private final FirmEventTable table;
    private final GuestTable guests;
    private final GuestNotifier guestNotifier;
    private final FirmEventChanges changes;
    private final FirmEventDeadlines deadlines;
    private final TaskOperations tasks;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final JsonMapper json;

    ChangeFirmEvent(
            FirmEventTable table,
            GuestTable guests,
            GuestNotifier guestNotifier,
            FirmEventChanges changes,
            FirmEventDeadlines deadlines,
            TaskOperations tasks,
            TeamAccess team,
            CommunityCalendar calendar,
            JsonMapper json) {
        this.table = table;
        this.guests = guests;
        this.guestNotifier = guestNotifier;
        this.changes = changes;
        this.deadlines = deadlines;
        this.tasks = tasks;
        this.team = team;
        this.calendar = calendar;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(FirmEvent it) {
        ObjectNode data = json.createObjectNode();
        answers(it).forEach(data::put);
        if (it.firstDay().equals(it.lastDay())) {
            data.remove("lastDay");
        }
        return FormPrefill.of(data);
    }

    /** Permitted until the event is concluded. If no follow-up depends on its dates, also after it took place. */
    @Override
    public Permission permission(FirmEvent it) {
        boolean over = it.status() == FirmEventStatus.CALLED_OFF || (!it.open() && it.followedUp());
        return team.permission(it.initiative()).unless(over, () -> new StateConflict("problem.encounter-over"));
    }

    @Override
    public ChangeLog changes(FirmEvent it) {
        return ChangeLog.ofInitiative(it.initiative(), FirmAuditEvents.ENCOUNTER_CHANGED)
                .about(it.id());
    }

    @Override
    public FirmEvent execute(FirmEvent before, FormInput input) {
        ChangeEncounterForm form = input.validate(ChangeEncounterForm.class, answers -> wrong(before, answers));
        FirmEvent now = before.withChanges(form);
        table.change(now);
        tasks.due(FirmEventModel.ID, now.id().toString(), deadlines.ofTask(now));
        if (now.open() && !now.sameForGuests(before)) {
            guestNotifier.changed(now, form.grounds(), calendar.past(before.lastDay()));
        }
        // Stored last, because invitations show only the changes that are newer than they are.
        changes.keep(before, About.ENCOUNTER, now.name(), answers(before), answers(now), Map.of(), form.grounds());
        return now;
    }

    @Override
    public Redirect redirect(FirmEvent before, FirmEvent now, Redirect standard) {
        return now.open() ? standard : standard.notice("encounter.change.corrected");
    }

    /** The first day of an open event cannot move into the past, or move at all once firms have attended. */
    private List<FieldError> wrong(FirmEvent before, Answers answers) {
        List<FieldError> errors = new ArrayList<>(ConveneFirmEvent.inOrder(answers));
        LocalDate today = calendar.today();
        if (!before.open()) {
            Stream.of("firstDay", "lastDay")
                    .filter(key -> answers.day(key)
                            .filter(day -> day.isAfter(today) && !day.equals(before.lastDay()))
                            .isPresent())
                    .forEach(key -> errors.add(FieldError.notAfter(key, today)));
            return errors;
        }
        answers.day("firstDay").filter(day -> !day.equals(before.firstDay())).ifPresent(day -> {
            if (day.isBefore(today)) {
                errors.add(new FieldError("firstDay", "min", Map.of("kind", "day", "limit", today.toString())));
            } else if (guests.of(before.id()).stream().anyMatch(Guest::wasThere)) {
                errors.add(FieldError.notAfter("firstDay", before.firstDay()));
            }
        });
        return errors;
    }

    private static Map<String, @Nullable String> answers(FirmEvent it) {
        Map<String, @Nullable String> answers = new LinkedHashMap<>();
        answers.put("name", it.name());
        answers.put("purpose", it.purpose());
        answers.put("firstDay", it.firstDay().toString());
        answers.put("lastDay", it.lastDay().toString());
        answers.put("place", it.place());
        answers.put("agenda", it.agenda());
        answers.put("rules", Objects.requireNonNullElse(it.rules(), "").isBlank() ? null : it.rules());
        return answers;
    }
}
