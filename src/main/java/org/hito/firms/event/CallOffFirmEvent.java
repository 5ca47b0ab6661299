package org.hito.firms.event;

import java.util.Map;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;

/** Calls off a firm event, up to its first day. The firms are notified and its tasks end. */
@CommandRoute(
        name = "call-off-encounter",
        summary = "Cancel an encounter, no later than its first day",
        page = "/encounters/{id}/call-off",
        operation = "encounterChange_callOff",
        notice = "encounter.call-off.done")
@CommandForm(title = "encounter.call-off")
@Irreversible("confirm.cancel-event")
public class CallOffFirmEvent implements FormCommand<FirmEvent, None> {
    private final ConcludeFirmEvent conclude;
    private final Processes processes;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;

    CallOffFirmEvent(
            ConcludeFirmEvent conclude,
            Processes processes,
            TeamAccess team,
            CommunityCalendar calendar,
            DateFormatter dateFormatter) {
        this.conclude = conclude;
        this.processes = processes;
        this.team = team;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
    }

    /** Still permitted on the first day, as long as nothing shows that it took place. */
    @Override
    public Permission permission(FirmEvent it) {
        return team.permission(it.initiative())
                .unless(!it.open(), () -> new StateConflict("problem.encounter-over"))
                .unless(
                        calendar.past(it.firstDay()),
                        () -> new StateConflict("problem.encounter-began", dateFormatter.day(it.firstDay())))
                .unless(
                        Optional.of(conclude.proof(it.id())).filter(proof -> !proof.isEmpty()),
                        proof -> new StateConflict("problem.encounter-held", proof));
    }

    @Override
    public None execute(FirmEvent firmEvent, FormInput input) {
        CallOffEncounterForm form = input.validate(CallOffEncounterForm.class);
        processes.sendMessage(
                FirmEventModel.ENDED, FirmEventModel.ID, firmEvent.id().toString(), Map.of());
        conclude.execute(firmEvent.id(), false, form.grounds());
        return None.NONE;
    }
}
