package org.hito.identity.invitation.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PersonView;
import org.hito.identity.invitation.AcceptInvitation;
import org.hito.identity.invitation.Invitation;
import org.hito.identity.invitation.PersonInvitations;
import org.hito.platform.Secret;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints for invitations, for administrators. Auditors may read, and anyone with an invitation's link may accept
 * it.
 */
@RestController
@RequestMapping("/api/invitations")
class InvitationApi {

    private final PersonInvitations invitations;
    private final AcceptInvitation acceptInvitation;

    InvitationApi(PersonInvitations invitations, AcceptInvitation acceptInvitation) {
        this.invitations = invitations;
        this.acceptInvitation = acceptInvitation;
    }

    /** @param token of the link */
    @Schema(name = "TakingUp")
    record AcceptInvitationRequest(
            @Secret @Nullable String token,
            @Secret @Nullable String password) {}

    @Schema(name = "TakenUp")
    record AcceptedInvitation(UUID id, String username) {}

    @GetMapping
    @Operation(summary = "List invitations")
    PageOf<Invitation> list(@RequestParam @Nullable String after, @RequestParam @Nullable Integer limit) {
        return invitations.page(after, PageLimit.of(limit));
    }

    @PostMapping("/taken-up")
    @NotACommand(NotACommand.Reason.SECRET_LINK)
    @ResponseStatus(HttpStatus.CREATED)
    @OpenToFirms
    @Operation(summary = "Accept an invitation with its one-time token")
    AcceptedInvitation take(@RequestBody AcceptInvitationRequest sent) {
        PersonView person = acceptInvitation.byPassword(
                Objects.requireNonNullElse(sent.token, ""), Objects.requireNonNullElse(sent.password, ""));
        return new AcceptedInvitation(person.id(), person.username());
    }
}
