package org.hito.admin.invitation;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.annulment.batch.ImportBatches;
import org.hito.annulment.batch.ImportItem;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.invitation.PersonInvitations;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadStore;
import org.springframework.http.HttpStatus;

/** Invites everybody on an uploaded list whose line is valid, and discards the list. */
@CommandRoute(
        name = "send-invitation-list",
        summary = "Invite everybody who is ready; only this response contains the links that are not sent by mail",
        page = "/invitations/lists/{id:uuid}/send",
        api = "POST /api/invitation-lists/{id:uuid}/send",
        operation = "invitationList_send",
        status = HttpStatus.CREATED,
        query = "language=es",
        customPage = true)
public class SendInvitationList
        implements ButtonCommand<SendInvitationList.Mailing, List<SendInvitationList.InvitedListEntry>>,
                SubjectLoader<SendInvitationList.Mailing> {

    /** @param language of the mails: es or en */
    public record Mailing(UUID list, String language) {}

    /** @param batch the id with which the import of the whole list is annulled */
    @Schema(name = "InvitedOfList")
    public record InvitedListEntry(
            String displayName,
            PersonInvitations.IssuedInvitation sent,
            @JsonProperty("import") UUID batch) {}

    private final PeopleImporter peopleImporter;
    private final UploadStore uploads;
    private final ImportProgress progress;
    private final PersonInvitations invitations;
    private final People people;
    private final ImportBatches batches;

    SendInvitationList(
            PeopleImporter peopleImporter,
            UploadStore uploads,
            ImportProgress progress,
            PersonInvitations invitations,
            People people,
            ImportBatches batches) {
        this.peopleImporter = peopleImporter;
        this.uploads = uploads;
        this.progress = progress;
        this.invitations = invitations;
        this.people = people;
        this.batches = batches;
    }

    @Override
    public Mailing find(Target target) {
        String language = target.parameter("language");
        return new Mailing(target.id("problem.not-found"), language == null || language.isEmpty() ? "es" : language);
    }

    @Override
    public String page(Mailing mailing) {
        return "/invitations";
    }

    @Override
    public Permission permission(Mailing mailing) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public List<InvitedListEntry> execute(Mailing mailing) {
        Upload upload = peopleImporter.open(mailing.list);
        if (!uploads.delete(upload.id())) {
            throw new NotFound("problem.import-not-found");
        }
        List<PeopleList.ListedPerson> ready = peopleImporter.read(upload).ready();
        if (ready.isEmpty()) {
            throw StateConflict.harmless("problem.people-list-nobody");
        }
        try (ImportProgress.Task task = progress.track(upload.fileName())) {
            task.expect(ready.size());
            UUID batch = batches.open(InvitationReversal.KIND, null, upload.fileName(), upload.sha256())
                    .id();
            List<InvitedListEntry> invited = new ArrayList<>();
            for (PeopleList.ListedPerson person : ready) {
                invited.add(new InvitedListEntry(
                        person.displayName(),
                        invitations.invite(new PersonInvitations.NewInvitation(
                                person.displayName(),
                                person.email(),
                                person.roles(),
                                person.seat() == null ? null : person.seat().id(),
                                mailing.language)),
                        batch));
                task.advance(1);
            }
            batches.add(
                    batch,
                    invited.stream()
                            .map(it -> ImportItem.created(
                                    InvitationReversal.TYPE, it.sent().person()))
                            .toList());
            return invited;
        }
    }
}
