package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.encounter.Encounter;
import org.hito.firms.encounter.EncounterStatus;
import org.hito.firms.encounter.Encounters;
import org.hito.firms.encounter.Guest;
import org.hito.firms.need.Need;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.ActorRegister;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;

/** Of whom something can be told at an encounter, and whom a name means. */
@Component
class EncounterFirms {

    private final Encounters encounters;
    private final ActorRegister register;
    private final Organisations organisations;
    private final TeamAccess team;

    EncounterFirms(Encounters encounters, ActorRegister register, Organisations organisations, TeamAccess team) {
        this.encounters = encounters;
        this.register = register;
        this.organisations = organisations;
        this.team = team;
    }

    /** Leave to record what comes of it, once it has begun and unless it is called off. */
    Permission permission(Encounter it) {
        return team.permission(it.initiative())
                .unless(it.status() == EncounterStatus.CALLED_OFF, () -> new StateMoved("problem.encounter-called-off"))
                .and(encounters.begun(it))
                .unless(encounters.guests(it.id()).isEmpty(), () -> new StateMoved("problem.nobody-there"));
    }

    /** Those who were there first. */
    List<FormOption> options(Encounter it) {
        List<Guest> guests = encounters.guests(it.id());
        return java.util.stream.Stream.concat(
                        guests.stream().filter(Guest::wasThere), guests.stream().filter(guest -> !guest.wasThere()))
                .map(guest -> new FormOption(
                        guest.firm().id().toString(), guest.firm().name()))
                .toList();
    }

    Need.Firm firm(String id) {
        UUID firm = UUID.fromString(id);
        return new Need.Firm(firm, organisations.name(firm));
    }

    /** What is wrong where a firm is named as its own other side. */
    List<FieldError> withItself(UUID initiative, String firm, String field, String other) {
        return UUID.fromString(firm).equals(party(initiative, other).id())
                ? List.of(new FieldError(field, "option", java.util.Map.of("kind", "itself")))
                : List.of();
    }

    /** Whom the register does not know is kept by name: buyers come from everywhere. */
    Party party(UUID initiative, String name) {
        UUID known = register.meant(initiative, name).orElse(null);
        return new Party(known, known == null ? name.strip() : organisations.name(known));
    }
}
