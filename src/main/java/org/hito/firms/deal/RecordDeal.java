package org.hito.firms.deal;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterAct;
import org.hito.firms.encounter.Encounters;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The team records who sold what to whom by an encounter. */
@Component
public class RecordDeal extends EncounterAct<Deal> {

    private final EncounterFirms firms;
    private final DealTable table;
    private final DealTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final JsonMapper json;
    private final Clock clock;

    RecordDeal(
            StartForms forms,
            Encounters encounters,
            EncounterFirms firms,
            DealTable table,
            DealTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            JsonMapper json,
            Clock clock) {
        super(forms, "record-deal", encounters);
        this.firms = firms;
        this.table = table;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.json = json;
        this.clock = clock;
    }

    @Override
    protected FormPrefill begin(Encounter it) {
        ObjectNode data = json.createObjectNode().put("day", calendar.today().toString());
        return new FormPrefill(data, Map.of("firms", firms.options(it)));
    }

    @Override
    public Permission permission(Encounter it) {
        return firms.permission(it);
    }

    @Override
    @Transactional
    public Deal submitted(UUID id, ObjectNode sent) {
        Encounter encounter = encounter(id);
        StartForms.Filled<RecordDealForm> filled = forms.accept(
                handed(id),
                sent,
                null,
                RecordDealForm.class,
                answers -> answers.notBefore("day", encounter.firstDay()));
        RecordDealForm form = filled.form();
        forms.refuse(filled, firms.withItself(encounter, form.seller(), "buyer", form.buyer()));
        Deal made = new Deal(
                UUID.randomUUID(),
                id,
                firms.firm(form.seller()),
                firms.party(encounter, form.buyer()),
                form.what().strip(),
                form.amount(),
                form.currency(),
                form.day(),
                false,
                clock.instant());
        table.add(made, null, currentActor.person());
        trail.sold(encounter, made);
        return made;
    }
}
