package org.hito.firms.event;

import java.util.List;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Records a firm event after it took place, with the firms that attended. No firm is notified, and no process starts. */
@CommandRoute(
        name = "record-past-event",
        summary = "Record an encounter that has taken place, with the firms that attended; nobody is invited",
        page = "/initiatives/{id}/encounters/held",
        operation = "encounter_recordHeld",
        status = HttpStatus.CREATED,
        notice = "encounter.record.done",
        back = "/initiatives/{id}/encounters")
@CommandForm(title = "encounter.record")
public class RecordFirmEvent implements FormCommand<Initiative, FirmEvent> {
    private final GuestTable guests;
    private final ConveneFirmEvent convene;
    private final CheckInGuests checkIn;
    private final FirmEventAuditWriter auditLog;

    RecordFirmEvent(GuestTable guests, ConveneFirmEvent convene, CheckInGuests checkIn, FirmEventAuditWriter auditLog) {
        this.guests = guests;
        this.convene = convene;
        this.checkIn = checkIn;
        this.auditLog = auditLog;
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
        RecordPastEventForm form = input.validate(RecordPastEventForm.class, ConveneFirmEvent::inOrder);
        FirmEvent made = convene.add(initiative.id(), form.event(), FirmEventStatus.TOOK_PLACE);
        if (form.others() != null) {
            form.others()
                    .forEach(it -> guests.invite(
                            made.id(), List.of(checkIn.named(made, it.name().strip()))));
        }
        List<Guest> attended = guests.of(made.id());
        attended.forEach(it -> guests.mark(made.id(), it.firm().id(), true, made.at()));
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
