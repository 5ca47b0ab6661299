package org.hito.operation.founding;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.body.Bodies;
import org.hito.council.body.FirmPost;
import org.hito.council.body.SeatAdvisers;
import org.hito.council.body.SeatAdvisers.Adviser;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.operation.OperationAuditEvents;
import org.hito.project.group.FormWorkingGroup;
import org.hito.project.group.FormWorkingGroupForm;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Creates the advisory council, the director's appointment and the working groups that were planned in phase III, once the
 * director has confirmed them.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class FoundDesignedStructures {

    /** @param person null if the holder is not known yet */
    public record NamedAdviser(
            UUID firm, @Nullable UUID person, @Nullable FirmPost post) {}

    private static final Locale SPANISH = Locale.forLanguageTag("es");

    private final Foundings foundings;
    private final OpenFoundings open;
    private final FoundingProgress progress;
    private final AdvisersDraft draft;
    private final Appointments appointments;
    private final SeatAdvisers seatAdvisers;
    private final Bodies bodies;
    private final FormWorkingGroup formGroup;
    private final Initiatives initiatives;
    private final MessageSource messages;
    private final Clock clock;

    FoundDesignedStructures(
            Foundings foundings,
            OpenFoundings open,
            FoundingProgress progress,
            AdvisersDraft draft,
            Appointments appointments,
            SeatAdvisers seatAdvisers,
            Bodies bodies,
            FormWorkingGroup formGroup,
            Initiatives initiatives,
            MessageSource messages,
            Clock clock) {
        this.foundings = foundings;
        this.open = open;
        this.progress = progress;
        this.draft = draft;
        this.appointments = appointments;
        this.seatAdvisers = seatAdvisers;
        this.bodies = bodies;
        this.formGroup = formGroup;
        this.initiatives = initiatives;
        this.messages = messages;
        this.clock = clock;
    }

    /** Creates no council until a firm is known, because an empty one could not answer consultations. */
    public void foundCouncil(UUID id, List<NamedAdviser> named) {
        Founding founding = foundings.get(id);
        Initiative initiative = initiatives.get(founding.initiative());
        if (!named.isEmpty()) {
            Map<UUID, String> firms = draft.of(initiative.id()).firms();
            seatAdvisers.execute(
                    initiative.id(),
                    name(initiative),
                    named.stream()
                            .map(it -> new Adviser(firms.getOrDefault(it.firm(), ""), it.person(), it.post()))
                            .toList());
        }
        int held = progress.advisers(initiatives.get(initiative.id())).size();
        open.done(
                founding,
                OpenFoundings.entry(founding, OperationAuditEvents.ADVISERS_NAMED)
                        .with("held", held));
    }

    /** Body names must be unique, while initiatives may share a name. */
    private String name(Initiative initiative) {
        String name = messages.getMessage("founding.council-name", new Object[] {initiative.name()}, SPANISH);
        boolean taken = bodies.all().stream().anyMatch(it -> it.name().equals(name));
        return taken ? name + " (" + initiative.reference() + ")" : name;
    }

    public void appointDirector(UUID id, List<String> profile, LocalDate since, LocalDate until) {
        Founding founding = foundings.get(id);
        UUID director = initiatives.get(founding.initiative()).director();
        appointments.add(new Appointment(
                UUID.randomUUID(), founding.initiative(), director, profile, since, until, clock.instant()));
        open.done(
                founding,
                OpenFoundings.entry(founding, SharedAuditEvents.DIRECTOR_APPOINTED)
                        .with("person", director.toString())
                        .with("profile", profile)
                        .with("since", since.toString())
                        .with("until", until.toString()));
    }

    public void formGroups(UUID id, List<FormWorkingGroupForm> groups) {
        Founding founding = foundings.get(id);
        groups.forEach(it -> formGroup.execute(founding.initiative(), it));
        open.done(
                founding,
                OpenFoundings.entry(founding, OperationAuditEvents.GROUPS_FOUNDED)
                        .with("number", groups.size()));
    }
}
