package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.identity.OpenToFirms;
import org.hito.identity.account.FirmAccounts;
import org.hito.identity.account.PasswordChange;
import org.hito.platform.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints that set a password, or decline an invitation to a firm account. The caller is identified by the
 * secret from a one-time link.
 */
@RestController
@OpenToFirms
@NotACommand(NotACommand.Reason.SECRET_LINK)
class MyPasswordApi {

    private final PasswordChange passwords;
    private final FirmAccounts accounts;

    MyPasswordApi(PasswordChange passwords, FirmAccounts accounts) {
        this.passwords = passwords;
        this.accounts = accounts;
    }

    /** @param token the secret of the link that an administrator created */
    @Schema(name = "ByLink")
    record PasswordLinkRequest(
            @Secret @Nullable String token,
            @Secret @Nullable String password) {}

    @PostMapping("/api/new-password")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Operation(summary = "Set a password with a one-time token")
    void set(@RequestBody PasswordLinkRequest sent) {
        passwords.byLink(Objects.requireNonNullElse(sent.token, ""), Objects.requireNonNullElse(sent.password, ""));
    }

    @PostMapping("/api/new-password/decline")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Operation(summary = "Decline an invitation to a firm account")
    void decline(@RequestBody PasswordLinkRequest sent) {
        accounts.decline(Objects.requireNonNullElse(sent.token, ""));
    }
}
