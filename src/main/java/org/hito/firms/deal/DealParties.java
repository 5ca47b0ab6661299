package org.hito.firms.deal;

import java.util.List;
import java.util.UUID;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventStatus;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.Guest;
import org.hito.firms.need.Need;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/**
 * Resolves the two parties of a sale or an agreed follow-up: offers a firm event's guests as options, and looks up the
 * other party by name.
 */
@Component
class DealParties {

    private final FirmEvents firmEvents;
    private final ParticipantRegister register;
    private final Organisations organisations;
    private final TeamAccess team;

    DealParties(FirmEvents firmEvents, ParticipantRegister register, Organisations organisations, TeamAccess team) {
        this.firmEvents = firmEvents;
        this.register = register;
        this.organisations = organisations;
        this.team = team;
    }

    /** The permission to record results: the event must have begun, and be neither called off nor a workshop. */
    Permission permission(FirmEvent it) {
        return team.permission(it.initiative())
                .and(it.businessPermission())
                .unless(
                        it.status() == FirmEventStatus.CALLED_OFF,
                        () -> new StateConflict("problem.encounter-called-off"))
                .and(firmEvents.begun(it))
                .unless(firmEvents.guests(it.id()).isEmpty(), () -> new StateConflict("problem.nobody-there"));
    }

    /** Lists the guests, those who attended first. */
    List<FormOption> options(FirmEvent it) {
        List<Guest> guests = firmEvents.guests(it.id());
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

    /** Returns an error if a firm is named as its own other party. */
    List<FieldError> rejectSameParty(UUID initiative, String firm, String field, String other) {
        return UUID.fromString(firm).equals(party(initiative, other).id())
                ? List.of(new FieldError(field, "option", java.util.Map.of("kind", "itself")))
                : List.of();
    }

    /** A party that is not in the register is stored by name only, because buyers can be anyone. */
    Counterparty party(UUID initiative, String name) {
        UUID known = register.resolve(initiative, name).orElse(null);
        return new Counterparty(known, known == null ? name.strip() : organisations.name(known));
    }
}
