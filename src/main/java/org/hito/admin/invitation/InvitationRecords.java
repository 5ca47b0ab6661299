package org.hito.admin.invitation;

import java.util.List;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.identity.IdentityAuditEvents;
import org.springframework.stereotype.Component;

/** Declares the tables and audit log events of user invitations and of uploaded lists of people to invite. */
@Component
class InvitationRecords implements RecordDeclaration {

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("invitation-list", "spreadsheet_upload")
                .notCompared(
                        "invitations and uploaded lists of people",
                        "They are temporary. The accounts and their roles are compared.")
                .parts("invitation")
                .events(IdentityAuditEvents.INVITATION_WITHDRAWN, IdentityAuditEvents.PERSON_INVITED)
                .address("/invitation-lists/{id}")
                .with(new Aspect.Title("""
                        SELECT it.id, f.name FROM spreadsheet_upload it JOIN spreadsheet_upload_file f ON f.upload = it.id
                        WHERE it.id = ANY (:ids) AND it.importer = 'people'
                        """)));
    }
}
