package org.hito.firms.attendance;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.batch.ImportBatches;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.firms.attendance.AttendanceList.AttendanceChange;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEvents;
import org.hito.firms.event.ImportedGuests;
import org.hito.organisation.correction.ImportedOrganisations;
import org.hito.organisation.enrolment.BulkEnrolment;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationBatches;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;

/**
 * Confirms the import of a firm event's attendance list: marks its firms as present. Unknown firms are registered and
 * added to the initiative, and no mail is sent.
 */
@CommandRoute(
        name = "confirm-attendance-import",
        summary = "Record the attendance of the firms in an uploaded list; 409 if it changes nothing",
        page = "/attendance-imports/{id}/confirm",
        notice = "attendance.imported",
        errors = CommandRoute.Errors.ALL)
class ConfirmAttendance implements ButtonCommand<Upload, ConfirmAttendance.ImportedAttendance> {

    /**
     * @param present the firms that were marked as present
     * @param batch annuls the import at {@code /api/records/import/<id>/annul}
     */
    public record ImportedAttendance(
            UUID event, int present, @JsonProperty("import") UUID batch) {}

    private final AttendanceImporter importer;
    private final AttendanceMatcher matcher;
    private final FirmEvents firmEvents;
    private final UploadStore uploads;
    private final OrganisationBatches organisationBatches;
    private final ImportedOrganisations organisations;
    private final BulkEnrolment enrolment;
    private final ImportedGuests guests;
    private final ImportBatches batches;

    ConfirmAttendance(
            AttendanceImporter importer,
            AttendanceMatcher matcher,
            FirmEvents firmEvents,
            UploadStore uploads,
            OrganisationBatches organisationBatches,
            ImportedOrganisations organisations,
            BulkEnrolment enrolment,
            ImportedGuests guests,
            ImportBatches batches) {
        this.importer = importer;
        this.matcher = matcher;
        this.firmEvents = firmEvents;
        this.uploads = uploads;
        this.organisationBatches = organisationBatches;
        this.organisations = organisations;
        this.enrolment = enrolment;
        this.guests = guests;
        this.batches = batches;
    }

    @Override
    public Permission permission(Upload upload) {
        return importer.permission(importer.event(upload));
    }

    @Override
    public ImportedAttendance execute(Upload upload) {
        FirmEvent event = firmEvents.lock(Target.of(upload.scope()));
        importer.permission(event).require();
        if (!uploads.delete(upload.id())) {
            throw new NotFound("problem.import-not-found");
        }
        organisationBatches.lock();
        List<AttendanceMatcher.Match> matches = matcher.match(upload, event, new ArrayList<>());
        List<Organisation> present = firms(matches, EnumSet.complementOf(EnumSet.of(AttendanceChange.NONE)));
        if (present.isEmpty()) {
            throw StateConflict.harmless("attendance.nothing");
        }
        UUID batch = batches.open(AttendanceImporter.NAME, event.initiative(), upload.fileName(), upload.sha256())
                .id();
        List<Organisation> added = firms(matches, Set.of(AttendanceChange.REGISTER));
        organisationBatches.add(added, batch);
        batches.add(batch, added.stream().map(organisations::created).toList());
        batches.add(
                batch,
                enrolment.add(
                        event.initiative(),
                        firms(matches, Set.of(AttendanceChange.REGISTER, AttendanceChange.ADD_TO_INITIATIVE))));
        batches.add(
                batch,
                guests.checkIn(event, present.stream().map(Organisation::id).toList()));
        return new ImportedAttendance(event.id(), present.size(), batch);
    }

    private static List<Organisation> firms(List<AttendanceMatcher.Match> matches, Set<AttendanceChange> changes) {
        return matches.stream()
                .filter(it -> changes.contains(it.change()))
                .map(AttendanceMatcher.Match::firm)
                .toList();
    }

    @Override
    public Redirect redirect(Upload upload, ImportedAttendance result, Redirect standard) {
        return standard.to("/encounters/" + result.event() + "/door");
    }
}
