package org.hito.firms.encounter;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Moments;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Until its first day the team calls an encounter off: firms are told, and nothing is left to do about it. */
@Component
public class CallOffEncounter extends EncounterAct<Encounter> {
    private final EncounterTable table;
    private final ConcludeEncounter conclude;
    private final Processes processes;
    private final TeamAccess team;
    private final CommunityCalendar calendar;
    private final Moments moments;

    CallOffEncounter(
            StartForms forms,
            EncounterTable table,
            Encounters encounters,
            ConcludeEncounter conclude,
            Processes processes,
            TeamAccess team,
            CommunityCalendar calendar,
            Moments moments) {
        super(forms, "call-off-encounter", encounters);
        this.table = table;
        this.conclude = conclude;
        this.processes = processes;
        this.team = team;
        this.calendar = calendar;
        this.moments = moments;
    }

    @Override
    protected FormPrefill begin(Encounter it) {
        return FormPrefill.NONE;
    }

    /** On the first day itself too, as long as nobody was seen there; later it is told how it went. */
    @Override
    public Permission permission(Encounter it) {
        return team.permission(it.initiative())
                .unless(!it.open(), () -> new StateMoved("problem.encounter-over"))
                .unless(
                        calendar.past(it.firstDay()),
                        () -> new StateMoved("problem.encounter-began", moments.day(it.firstDay())))
                .unless(
                        Optional.of(conclude.proof(it.id())).filter(proof -> !proof.isEmpty()),
                        proof -> new StateMoved("problem.encounter-held", proof));
    }

    @Override
    @Transactional
    public Encounter submitted(UUID id, ObjectNode sent) {
        table.lock(encounter(id).id());
        CallOffEncounterForm form =
                forms.accept(handed(id), sent, null, CallOffEncounterForm.class).form();
        processes.tell(EncounterModel.ENDED, EncounterModel.ID, id.toString(), Map.of());
        conclude.execute(id, false, form.grounds());
        return table.lock(id);
    }
}
