package org.hito.firms.encounter;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.firms.encounter.EncounterChange.About;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Another day, another place: until somebody says how it went, the team changes an encounter, and firms are told. */
@Component
public class ChangeEncounter extends EncounterAct<Encounter> {
    private final EncounterTable table;
    private final GuestTable guests;
    private final TellGuests tell;
    private final EncounterChanges changes;
    private final EncounterDeadlines deadlines;
    private final InboxTasks tasks;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final JsonMapper json;

    ChangeEncounter(
            StartForms forms,
            EncounterTable table,
            Encounters encounters,
            GuestTable guests,
            TellGuests tell,
            EncounterChanges changes,
            EncounterDeadlines deadlines,
            InboxTasks tasks,
            TeamAccess team,
            CommunityCalendar calendar,
            JsonMapper json) {
        super(forms, "change-encounter", encounters);
        this.table = table;
        this.guests = guests;
        this.tell = tell;
        this.changes = changes;
        this.deadlines = deadlines;
        this.tasks = tasks;
        this.team = team;
        this.calendar = calendar;
        this.json = json;
    }

    @Override
    protected FormPrefill begin(Encounter it) {
        ObjectNode data = json.createObjectNode();
        answers(it).forEach(data::put);
        if (it.firstDay().equals(it.lastDay())) {
            data.remove("lastDay");
        }
        return FormPrefill.of(data);
    }

    /** Until it is told how it went. */
    @Override
    public Permission permission(Encounter it) {
        return team.permission(it.initiative()).unless(!it.open(), () -> new StateMoved("problem.encounter-over"));
    }

    @Override
    @Transactional
    public Encounter submitted(UUID id, ObjectNode sent) {
        Encounter before = table.lock(encounter(id).id());
        ChangeEncounterForm form = forms.accept(
                        handed(id), sent, null, ChangeEncounterForm.class, answers -> wrong(before, answers))
                .form();
        Encounter now = before.as(form);
        table.change(now);
        tasks.due(EncounterModel.ID, id.toString(), deadlines.ofTask(now));
        if (!now.sameForGuests(before)) {
            tell.changed(now, form.grounds());
        }
        // kept last: whoever was asked before it reads what changed
        changes.keep(before, About.ENCOUNTER, now.name(), answers(before), answers(now), Map.of(), form.grounds());
        return now;
    }

    /** Nothing is moved to a day that has passed, nor away from a day on which firms came. */
    private List<FieldError> wrong(Encounter before, Answers answers) {
        List<FieldError> errors = new ArrayList<>(ConveneEncounter.inOrder(answers));
        LocalDate today = calendar.today();
        answers.day("firstDay").filter(day -> !day.equals(before.firstDay())).ifPresent(day -> {
            if (day.isBefore(today)) {
                errors.add(new FieldError("firstDay", "min", Map.of("kind", "day", "limit", today.toString())));
            } else if (guests.of(before.id()).stream().anyMatch(Guest::wasThere)) {
                errors.add(FieldError.notAfter("firstDay", before.firstDay()));
            }
        });
        return errors;
    }

    private static Map<String, @Nullable String> answers(Encounter it) {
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
