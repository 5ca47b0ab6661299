package org.hito.admin.invitation;

import java.util.List;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.ImportSchema;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.upload.ImportProgress;
import org.hito.spreadsheet.upload.Importer;
import org.hito.spreadsheet.upload.Imports;
import org.hito.spreadsheet.upload.Upload;
import org.hito.spreadsheet.upload.UploadedFile;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Previews a spreadsheet of people, whom {@link SendInvitationList} then invites. */
@Component
public class PeopleImporter implements Importer {

    private final Imports imports;
    private final PeopleSchema schema;
    private final InvitationListValidator invitationListValidator;
    private final People people;

    PeopleImporter(
            Imports imports, PeopleSchema schema, InvitationListValidator invitationListValidator, People people) {
        this.imports = imports;
        this.schema = schema;
        this.invitationListValidator = invitationListValidator;
        this.people = people;
    }

    @Override
    public String name() {
        return "people";
    }

    @Override
    public ImportSchema authorisedSchema(@Nullable UUID scope) {
        people.require(Role.ADMINISTRATOR);
        return schema;
    }

    @Override
    public String uploadPath(@Nullable UUID scope) {
        return "/invitations/lists";
    }

    @Override
    public String preview(Upload upload, ImportProgress.Task progress) {
        return uploadPath(null) + "/" + upload.id();
    }

    /** Stores a list in place of the user's previous one. */
    public PeopleList store(UploadedFile file, Answers answers) {
        return imports.store(this, null, List.of(file), answers, (upload, progress) -> {
            MappedSheet sheet = upload.mapping().sheet();
            sheet.sheet().mustHaveLines();
            if (sheet.target().fields().stream()
                    .anyMatch(it -> !it.repeatable() && sheet.columns(it.key()).size() > 1)) {
                throw new BadInput("problem.people-list-column-twice");
            }
            return read(upload);
        });
    }

    public Upload open(UUID id) {
        people.require(Role.ADMINISTRATOR);
        return imports.open(this, id);
    }

    public PeopleList read(Upload upload) {
        return invitationListValidator.read(upload);
    }
}
