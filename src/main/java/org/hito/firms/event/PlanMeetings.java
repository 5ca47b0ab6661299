package org.hito.firms.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.firms.FirmAuditEvents;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Plans which firms meet each other at a firm event. The process task uses the same form. */
@CommandRoute(
        name = "plan-meetings",
        summary = "Replace the planned meetings of an encounter",
        page = "/encounters/{id}/meetings",
        operation = "encounter_plan",
        notice = "encounter.plan.done")
@CommandForm(title = "encounter.plan")
public class PlanMeetings implements FormCommand<FirmEvent, PageOf<Meeting>>, Edit<FirmEvent> {

    private static final String ROWS = "meetings";

    private final FirmEventTable table;
    private final GuestTable guests;
    private final MeetingTable meetings;
    private final ProposedMeetings proposed;
    private final TeamAccess team;
    private final FirmEventAuditWriter auditLog;
    private final JsonMapper json;

    PlanMeetings(
            FirmEventTable table,
            GuestTable guests,
            MeetingTable meetings,
            ProposedMeetings proposed,
            TeamAccess team,
            FirmEventAuditWriter auditLog,
            JsonMapper json) {
        this.table = table;
        this.guests = guests;
        this.meetings = meetings;
        this.proposed = proposed;
        this.team = team;
        this.auditLog = auditLog;
        this.json = json;
    }

    /** Permitted until the event is concluded. */
    @Override
    public Permission permission(FirmEvent it) {
        return team.permission(it.initiative())
                .and(it.businessPermission())
                .unless(!it.open(), () -> new StateConflict("problem.encounter-over"));
    }

    @Override
    public ChangeLog changes(FirmEvent it) {
        return ChangeLog.ofInitiative(it.initiative(), FirmAuditEvents.MEETINGS_PLANNED)
                .about(it.id());
    }

    /** Starts with the current plan, or with a proposal if there is none. */
    @Override
    public FormPrefill prefill(FirmEvent it) {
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
        // a meeting needs at least two firms
        Map<String, String> hidden = firms.size() < 2 ? Map.of(ROWS, "=true") : Map.of();
        return new FormPrefill(rows.isEmpty() ? null : data, Map.of("firms", firms), hidden);
    }

    private List<FormOption> firms(FirmEvent it) {
        return guests.of(it.id()).stream()
                .map(guest -> new FormOption(
                        guest.firm().id().toString(), guest.firm().name()))
                .toList();
    }

    /** Rejects a meeting of a firm with itself. */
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
    public PageOf<Meeting> execute(FirmEvent firmEvent, FormInput input) {
        keep(firmEvent.id(), input.validate(PlanMeetingsForm.class, this::between));
        return new PageOf<>(meetings.of(firmEvent.id()), null);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void keep(UUID firmEventId, PlanMeetingsForm form) {
        FirmEvent it = table.lock(firmEventId);
        meetings.replace(firmEventId, form.rows());
        auditLog.planned(it, form.rows().size());
    }
}
