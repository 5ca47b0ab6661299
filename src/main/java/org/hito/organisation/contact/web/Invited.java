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
record Invited(ContactJson.Told contact, @Secret @Nullable String path, Instant expiresAt) {

    @Component
    static class View implements ApiView<InviteContact.Invitation, Invited> {

        private final ContactJson json;

        View(ContactJson json) {
            this.json = json;
        }

        @Override
        public Invited view(InviteContact.Invitation invitation) {
            return new Invited(json.view(invitation.contact()), invitation.path(), invitation.expiresAt());
        }
    }
}
