package org.hito.firms.encounter;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The team says who should meet whom; the form begins with what is planned, at first with what the application proposes. */
@Component
public class PlanMeetings extends EncounterAct<List<Meeting>> {

    private static final String ROWS = "meetings";

    private final EncounterTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final ProposedMeetings proposed;
    private final TeamAccess team;
    private final EncounterTrail trail;
    private final JsonMapper json;

    PlanMeetings(
            StartForms forms,
            EncounterTable table,
            Encounters encounters,
            GuestTable guests,
            MeetingTable meetings,
            ProposedMeetings proposed,
            TeamAccess team,
            EncounterTrail trail,
            JsonMapper json) {
        super(forms, "plan-meetings", encounters);
        this.table = table;
        this.guests = guests;
        this.meetings = meetings;
        this.proposed = proposed;
        this.team = team;
        this.trail = trail;
        this.json = json;
    }

    /** As long as it can still come about. */
    @Override
    public Permission permission(Encounter it) {
        return team.permission(it.initiative()).unless(!it.open(), () -> new StateMoved("problem.encounter-over"));
    }

    /** Both ends of a meeting are chosen among the firms; what is planned already, or proposed, stands there. */
    @Override
    public FormPrefill begin(Encounter it) {
        List<Meeting> planned = meetings.of(it.id());
        List<PlanMeetingsForm.Row> rows = planned.isEmpty()
                ? proposed.of(it)
                : planned.stream()
                        .map(row -> new PlanMeetingsForm.Row(
                                row.one().id().toString(), row.other().id().toString(), row.why()))
                        .toList();
        ObjectNode data = json.createObjectNode();
        ArrayNode list = data.putArray(ROWS);
        rows.forEach(row ->
                list.addObject().put("one", row.one()).put("other", row.other()).put("why", row.why()));
        List<FormOption> firms = firms(it);
        // one alone meets nobody
        Map<String, String> hidden = firms.size() < 2 ? Map.of(ROWS, "=true") : Map.of();
        return new FormPrefill(rows.isEmpty() ? null : data, Map.of("firms", firms), hidden);
    }

    private List<FormOption> firms(Encounter it) {
        return guests.of(it.id()).stream()
                .map(guest -> new FormOption(
                        guest.firm().id().toString(), guest.firm().name()))
                .toList();
    }

    /** Nobody meets itself. */
    public List<FieldError> between(Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        JsonNode rows = answers.data().path(ROWS);
        for (int i = 0; i < rows.size(); i++) {
            String one = rows.get(i).path("one").asString("");
            if (!one.isEmpty() && one.equals(rows.get(i).path("other").asString(""))) {
                errors.add(new FieldError("%s[%d].other".formatted(ROWS, i), "option", Map.of("kind", "itself")));
            }
        }
        return errors;
    }

    @Override
    @Transactional
    public List<Meeting> submitted(UUID encounter, ObjectNode sent) {
        PlanMeetingsForm form = forms.accept(handed(encounter), sent, null, PlanMeetingsForm.class, this::between)
                .form();
        keep(encounter, form);
        return meetings.of(encounter);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void keep(UUID encounter, PlanMeetingsForm form) {
        Encounter it = table.lock(encounter);
        meetings.replace(encounter, form.rows());
        trail.planned(it, form.rows().size());
    }
}
