package org.hito.firms.deal;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterAct;
import org.hito.firms.encounter.Encounters;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The team records who agreed to go on with whom, and on what. */
@Component
public class AgreeContact extends EncounterAct<AgreedContact> {

    private final EncounterFirms firms;
    private final DealTable table;
    private final DealTrail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    AgreeContact(
            StartForms forms,
            Encounters encounters,
            EncounterFirms firms,
            DealTable table,
            DealTrail trail,
            CurrentActor currentActor,
            Clock clock) {
        super(forms, "agree-contact", encounters);
        this.firms = firms;
        this.table = table;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    @Override
    protected FormPrefill begin(Encounter it) {
        return new FormPrefill(null, Map.of("firms", firms.options(it)));
    }

    @Override
    public Permission permission(Encounter it) {
        return firms.permission(it);
    }

    @Override
    @Transactional
    public AgreedContact submitted(UUID id, ObjectNode sent) {
        StartForms.Filled<AgreeContactForm> filled = forms.accept(handed(id), sent, null, AgreeContactForm.class);
        AgreeContactForm form = filled.form();
        Encounter encounter = encounters.get(id);
        forms.refuse(filled, firms.withItself(encounter, form.firm(), "other", form.other()));
        AgreedContact made = new AgreedContact(
                UUID.randomUUID(),
                firms.firm(form.firm()),
                firms.party(encounter, form.other()),
                form.agreed().strip(),
                clock.instant());
        table.add(id, made, currentActor.person());
        trail.agreed(encounter, made);
        return made;
    }
}
