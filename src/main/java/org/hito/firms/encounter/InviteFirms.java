package org.hito.firms.encounter;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.need.RecordNeed;
import org.hito.form.FormOption;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The team invites more firms to an encounter that it has convened. */
@Component
public class InviteFirms extends EncounterAct<List<Guest>> {
    private final EncounterTable table;
    private final GuestTable guests;
    private final RecordNeed register;
    private final TellGuests tell;
    private final ChangeEncounter change;
    private final EncounterTrail trail;
    private final CommunityCalendar calendar;

    InviteFirms(
            StartForms forms,
            EncounterTable table,
            Encounters encounters,
            GuestTable guests,
            RecordNeed register,
            TellGuests tell,
            ChangeEncounter change,
            EncounterTrail trail,
            CommunityCalendar calendar) {
        super(forms, "invite-firms", encounters);
        this.table = table;
        this.guests = guests;
        this.register = register;
        this.tell = tell;
        this.change = change;
        this.trail = trail;
        this.calendar = calendar;
    }

    /** Firms of the register that are not on its list. */
    @Override
    protected FormPrefill begin(Encounter it) {
        return new FormPrefill(null, Map.of("firms", others(it)));
    }

    /** As long as there is something to come to, and somebody to invite. */
    @Override
    public Permission permission(Encounter it) {
        return change.permission(it)
                .unless(calendar.past(it.lastDay()), () -> new StateMoved("problem.encounter-day-past"))
                .unless(others(it).isEmpty(), () -> StateMoved.slip("problem.all-invited"));
    }

    private List<FormOption> others(Encounter it) {
        Set<String> there = guests.of(it.id()).stream()
                .map(guest -> guest.firm().id().toString())
                .collect(Collectors.toSet());
        return register.firms(it.initiative()).stream()
                .filter(firm -> !there.contains(firm.value()))
                .toList();
    }

    /** The list as it stands with them. */
    @Override
    @Transactional
    public List<Guest> submitted(UUID id, ObjectNode sent) {
        Encounter it = table.lock(encounter(id).id());
        Set<UUID> firms = forms.accept(handed(id), sent, null, InviteFirmsForm.class).form().firms().stream()
                .map(UUID::fromString)
                .collect(Collectors.toSet());
        guests.invite(id, firms);
        List<Guest> all = guests.of(id);
        List<Guest> invited =
                all.stream().filter(guest -> firms.contains(guest.firm().id())).toList();
        tell.invite(it, invited);
        trail.invited(it, invited);
        return all;
    }
}
