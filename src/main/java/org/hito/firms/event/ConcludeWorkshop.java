package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.ConcludeEncounterForm.Held;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Records or corrects how a workshop went. Other events have a task for this, with the same form. */
@CommandRoute(
        name = "conclude-encounter",
        summary = "Record or correct how a workshop went, or that it did not take place",
        page = "/encounters/{id}/conclusion",
        operation = "encounter_conclude",
        notice = "encounter.conclude.done")
@CommandForm(title = "encounter.conclude")
public class ConcludeWorkshop implements FormCommand<FirmEvent, FirmEvent>, Edit<FirmEvent> {
    private final ConcludeFirmEvent conclude;
    private final FirmEvents firmEvents;
    private final FirmEventTexts eventTexts;
    private final TeamAccess team;

    ConcludeWorkshop(ConcludeFirmEvent conclude, FirmEvents firmEvents, FirmEventTexts eventTexts, TeamAccess team) {
        this.conclude = conclude;
        this.firmEvents = firmEvents;
        this.eventTexts = eventTexts;
        this.team = team;
    }

    @Override
    public Permission permission(FirmEvent it) {
        return team.permission(it.initiative())
                .unless(it.forBusiness(), () -> new StateConflict("problem.encounter-no-workshop"))
                .unless(
                        it.status() == FirmEventStatus.CALLED_OFF,
                        () -> new StateConflict("problem.encounter-called-off"))
                .and(firmEvents.begun(it));
    }

    @Override
    public ChangeLog changes(FirmEvent it) {
        return ChangeLog.ofInitiative(it.initiative(), FirmAuditEvents.ENCOUNTER_CONCLUDED)
                .about(it.id());
    }

    /** Offers "took place" only from the event's first day. "Did not take place" is always offered. */
    @Override
    public FormPrefill prefill(FirmEvent it) {
        List<FormOption> outcomes = Stream.of(Held.values())
                .filter(held -> held == Held.NO || firmEvents.begun(it).isGranted())
                .map(held -> new FormOption(held.name(), eventTexts.text("Held." + held)))
                .toList();
        ObjectNode stored = JsonNodeFactory.instance.objectNode();
        stored.put("held", Held.YES.name()).put("summary", it.summary());
        return new FormPrefill(it.open() ? null : stored, Map.of("outcomes", outcomes));
    }

    public List<FieldError> check(UUID firmEventId, Answers answers) {
        return answers.text("held").filter(Held.NO.name()::equals).isPresent()
                ? conclude.notHeld(firmEventId, "held")
                : List.of();
    }

    @Override
    public FirmEvent execute(FirmEvent it, FormInput input) {
        ConcludeEncounterForm form = input.validate(ConcludeEncounterForm.class, answers -> check(it.id(), answers));
        conclude.execute(it.id(), form.held() == Held.YES, form.summary());
        return firmEvents.known(it.id());
    }
}
