package org.hito.firms.encounter;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.firms.encounter.ConveneEncounterForm.Guests;
import org.hito.firms.need.RecordNeed;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotFound;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional convene an encounter; its model invites the firms and goes with it until a year after. */
@Component
public class ConveneEncounter implements StartForm {

    private static final String FORM = "convene-encounter";

    private final StartForms forms;
    private final EncounterTable table;
    private final GuestTable guests;
    private final RecordNeed register;
    private final TeamAccess team;
    private final Processes processes;
    private final EncounterTrail trail;
    private final CurrentActor currentActor;
    private final CommunityCalendar calendar;
    private final Clock clock;

    ConveneEncounter(
            StartForms forms,
            EncounterTable table,
            GuestTable guests,
            RecordNeed register,
            TeamAccess team,
            Processes processes,
            EncounterTrail trail,
            CurrentActor currentActor,
            CommunityCalendar calendar,
            Clock clock) {
        this.forms = forms;
        this.table = table;
        this.guests = guests;
        this.register = register;
        this.team = team;
        this.processes = processes;
        this.trail = trail;
        this.currentActor = currentActor;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** @param initiative whose firms meet */
    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new NotFound("problem.initiative-not-found");
        }
        team.mustRecord(initiative);
        return new FormPrefill(null, Map.of("firms", register.firms(initiative)));
    }

    public TaskForms.Handed handed(UUID initiative) {
        return forms.handed(FORM, initiative);
    }

    /** What a client sent, which may hold the data of the form and nothing else. */
    @Transactional
    public Encounter submitted(UUID initiative, SentForm sent) {
        team.mustRecord(initiative);
        return submitted(initiative, forms.data(FORM, sent));
    }

    @Transactional
    public Encounter submitted(UUID initiative, ObjectNode sent) {
        ConveneEncounterForm form = forms.accept(
                        handed(initiative), sent, null, ConveneEncounterForm.class, this::wrong)
                .form();
        Encounter made = new Encounter(
                UUID.randomUUID(),
                initiative,
                form.kind(),
                form.name().strip(),
                form.purpose().strip(),
                form.rules(),
                form.agenda(),
                form.place().strip(),
                form.firstDay(),
                form.end(),
                EncounterStatus.CALLED,
                null,
                0,
                currentActor.person(),
                clock.instant());
        table.add(made);
        guests.invite(made.id(), invited(initiative, form));
        trail.convened(made, guests.of(made.id()).size());
        processes.start(
                EncounterModel.ID,
                made.id().toString(),
                Map.of("initiativeId", made.initiative().toString()));
        return made;
    }

    private List<UUID> invited(UUID initiative, ConveneEncounterForm form) {
        List<String> firms = form.guests() == Guests.ALL
                ? register.firms(initiative).stream().map(FormOption::value).toList()
                : Objects.requireNonNullElse(form.firms(), List.of());
        return firms.stream().map(UUID::fromString).toList();
    }

    /** Nobody is called to what is over; whoever can still come on its last day is. */
    private List<FieldError> wrong(Answers answers) {
        List<FieldError> errors = inOrder(answers);
        String last = answers.day("lastDay").isPresent() ? "lastDay" : "firstDay";
        return errors.isEmpty() && answers.day(last).filter(calendar::past).isPresent()
                ? List.of(new FieldError(
                        last,
                        "min",
                        Map.of("kind", "day", "limit", calendar.today().toString())))
                : errors;
    }

    static List<FieldError> inOrder(Answers answers) {
        Optional<LocalDate> first = answers.day("firstDay");
        return answers
                .day("lastDay")
                .filter(last -> first.filter(last::isBefore).isPresent())
                .stream()
                .map(it -> FieldError.notBefore("lastDay", first.orElseThrow()))
                .toList();
    }
}
