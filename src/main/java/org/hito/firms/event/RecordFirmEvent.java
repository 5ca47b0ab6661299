package org.hito.firms.event;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Records a firm event after it took place, with the firms that attended. No firm is notified, and no process starts. */
@CommandRoute(
        name = "record-encounter",
        summary = "Record an encounter that has taken place, with the firms that attended; nobody is invited",
        page = "/initiatives/{id}/encounters/held",
        operation = "encounter_recordHeld",
        status = HttpStatus.CREATED,
        notice = "encounter.record.done",
        back = "/initiatives/{id}/encounters")
@CommandForm(title = "encounter.record")
public class RecordFirmEvent implements FormCommand<Initiative, FirmEvent> {

    private final FirmEventTable table;
    private final GuestTable guests;
    private final ConveneFirmEvent convene;
    private final CheckInGuests checkIn;
    private final FirmEventAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    RecordFirmEvent(
            FirmEventTable table,
            GuestTable guests,
            ConveneFirmEvent convene,
            CheckInGuests checkIn,
            FirmEventAuditWriter auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.guests = guests;
        this.convene = convene;
        this.checkIn = checkIn;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return convene.permission(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return convene.prefill(initiative);
    }

    @Override
    public FirmEvent execute(Initiative initiative, FormInput input) {
        RecordEncounterForm form = input.validate(RecordEncounterForm.class, ConveneFirmEvent::inOrder);
        FirmEvent made = new FirmEvent(
                UUID.randomUUID(),
                initiative.id(),
                form.kind(),
                form.name().strip(),
                form.purpose().strip(),
                null,
                form.agenda(),
                form.place().strip(),
                form.firstDay(),
                Objects.requireNonNullElse(form.lastDay(), form.firstDay()),
                FirmEventStatus.TOOK_PLACE,
                null,
                0,
                currentUser.person(),
                clock.instant());
        table.add(made);
        List<UUID> attended = Stream.concat(
                        Stream.ofNullable(form.firms()).flatMap(List::stream).map(UUID::fromString),
                        Stream.ofNullable(form.others())
                                .flatMap(List::stream)
                                .map(it -> checkIn.named(made, it.name().strip())))
                .distinct()
                .toList();
        guests.addAttendees(made.id(), attended);
        auditLog.created(made, attended.size());
        return made;
    }

    @Override
    public Redirect redirect(Initiative initiative, FirmEvent firmEvent, Redirect standard) {
        return convene.redirect(initiative, firmEvent, standard);
    }

    @Override
    public String location(FirmEvent firmEvent) {
        return convene.location(firmEvent);
    }
}
