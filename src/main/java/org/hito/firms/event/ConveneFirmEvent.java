package org.hito.firms.event;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.firms.event.ConveneEncounterForm.Guests;
import org.hito.firms.need.RecordNeed;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Convenes a firm event and starts its process, which invites the firms and follows up for a year. A workshop only invites. */
@CommandRoute(
        name = "convene-encounter",
        summary = "Convene an encounter and invite its firms",
        page = "/initiatives/{id}/encounters/new",
        api = "POST /api/initiatives/{id}/encounters",
        operation = "encounter_convene",
        status = HttpStatus.CREATED,
        notice = "encounter.convened",
        back = "/initiatives/{id}/encounters")
@CommandForm(title = "encounter.convene", branching = true)
public class ConveneFirmEvent implements FormCommand<Initiative, FirmEvent> {

    private final FirmEventTable table;
    private final GuestTable guests;
    private final RecordNeed recordNeed;
    private final TeamAccess team;
    private final Processes processes;
    private final GuestNotifier guestNotifier;
    private final FirmEventAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;

    ConveneFirmEvent(
            FirmEventTable table,
            GuestTable guests,
            RecordNeed recordNeed,
            TeamAccess team,
            Processes processes,
            GuestNotifier guestNotifier,
            FirmEventAuditWriter auditLog,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock) {
        this.table = table;
        this.guests = guests;
        this.recordNeed = recordNeed;
        this.team = team;
        this.processes = processes;
        this.guestNotifier = guestNotifier;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return team.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return new FormPrefill(null, Map.of("firms", recordNeed.firms(initiative.id())));
    }

    @Override
    public FirmEvent execute(Initiative subject, FormInput input) {
        FirmEvent made =
                add(subject.id(), input.validate(ConveneEncounterForm.class, this::wrong), FirmEventStatus.CALLED);
        auditLog.created(made, guests.of(made.id()).size());
        if (made.forBusiness()) {
            processes.start(
                    FirmEventModel.ID,
                    made.id().toString(),
                    Map.of("initiativeId", made.initiative().toString()));
        } else {
            guestNotifier.invite(made.id());
        }
        return made;
    }

    @Override
    public Redirect redirect(Initiative initiative, FirmEvent firmEvent, Redirect standard) {
        return standard.to("/encounters/" + firmEvent.id());
    }

    @Override
    public String location(FirmEvent firmEvent) {
        return "/api/encounters/" + firmEvent.id();
    }

    /** Stores the event and its guest list. */
    FirmEvent add(UUID initiative, ConveneEncounterForm form, FirmEventStatus status) {
        FirmEvent made = new FirmEvent(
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
                status,
                null,
                0,
                currentUser.person(),
                clock.instant());
        table.add(made);
        guests.invite(made.id(), invited(initiative, form));
        return made;
    }

    private List<UUID> invited(UUID initiative, ConveneEncounterForm form) {
        List<String> firms = form.guests() == Guests.ALL
                ? recordNeed.firms(initiative).stream().map(FormOption::value).toList()
                : Objects.requireNonNullElse(form.firms(), List.of());
        return firms.stream().map(UUID::fromString).toList();
    }

    /** The last day must not be in the past. */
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
