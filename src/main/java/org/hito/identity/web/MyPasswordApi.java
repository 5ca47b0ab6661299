package org.hito.identity.web;

import java.util.Objects;
import org.hito.command.NotACommand;
import org.hito.identity.FirmAccounts;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PasswordChange;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Sets a password, or declines an account, with the secret from a link. */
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

    /** @param token of the link that an administrator has made */
    record ByLink(@Nullable String token, @Nullable String password) {}

    /** By whoever has the link of {@code POST /api/people/{id}/password-link}; it works once. */
    @PostMapping("/api/new-password")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void set(@RequestBody ByLink sent) {
        passwords.byLink(Objects.requireNonNullElse(sent.token, ""), Objects.requireNonNullElse(sent.password, ""));
    }

    /** Whoever was invited for a firm wants no account; the password is left out. */
    @PostMapping("/api/new-password/decline")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void decline(@RequestBody ByLink sent) {
        accounts.decline(Objects.requireNonNullElse(sent.token, ""));
    }
}
