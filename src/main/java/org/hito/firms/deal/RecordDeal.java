package org.hito.firms.deal;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.firms.event.Encounter;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Records a sale that resulted from a firm event. */
@CommandRoute(
        name = "record-deal",
        summary = "Record a sale that resulted from an encounter",
        page = "/encounters/{id}/deals",
        operation = "encounter_record",
        status = HttpStatus.CREATED,
        notice = "encounter.sell.done")
@CommandForm(title = "encounter.sell")
public class RecordDeal implements FormCommand<Encounter, EncounterDeal> {

    private final EncounterFirms firms;
    private final DealTable table;
    private final DealTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordDeal(
            EncounterFirms firms,
            DealTable table,
            DealTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        this.firms = firms;
        this.table = table;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public FormPrefill prefill(Encounter it) {
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms.options(it)));
    }

    @Override
    public Permission permission(Encounter it) {
        return firms.permission(it);
    }

    @Override
    public EncounterDeal execute(Encounter encounter, FormInput input) {
        RecordDealForm form =
                input.validate(RecordDealForm.class, answers -> answers.notBefore("day", encounter.firstDay()));
        input.reject(firms.withItself(encounter.initiative(), form.seller(), "buyer", form.buyer()));
        Deal made = new Deal(
                UUID.randomUUID(),
                encounter.initiative(),
                DealChannel.EVENT,
                encounter.id(),
                encounter.name(),
                firms.firm(form.seller()),
                firms.party(encounter.initiative(), form.buyer()),
                form.what().strip(),
                form.amount(),
                form.currency(),
                form.day(),
                false,
                clock.instant());
        table.add(made, null, currentActor.person());
        trail.sold(encounter, made);
        return EncounterDeal.of(made);
    }
}
