package org.hito.organisation.contact.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.hito.command.ApiView;
import org.hito.organisation.contact.InviteContact;
import org.hito.platform.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The API response to an invitation.
 *
 * @param path where the person sets a password; null if the link was sent by mail
 */
@Schema(name = "Invited")
record ContactInvitationResponse(
        ContactJson.ContactResponse contact,
        @Secret @Nullable String path,
        Instant expiresAt) {

    @Component
    static class View implements ApiView<InviteContact.Invitation, ContactInvitationResponse> {

        private final ContactJson json;

        View(ContactJson json) {
            this.json = json;
        }

        @Override
        public ContactInvitationResponse view(InviteContact.Invitation invitation) {
            return new ContactInvitationResponse(
                    json.view(invitation.contact()), invitation.path(), invitation.expiresAt());
        }
    }
}
