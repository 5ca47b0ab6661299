package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.identity.PersonView;
import org.hito.identity.account.FirstAdministrator;
import org.hito.platform.Secret;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that creates the first administrator of an empty database. */
@RestController
@NotACommand(NotACommand.Reason.SECRET_LINK)
class FirstAdministratorApi {

    private final FirstAdministrator first;

    FirstAdministratorApi(FirstAdministrator first) {
        this.first = first;
    }

    record Claim(
            @Secret @Nullable String token,
            @Nullable String username,
            @Nullable String displayName,
            @Secret @Nullable String password,
            @Nullable String email) {}

    @Schema(name = "Made")
    record CreatedAdministrator(UUID id, String username, String displayName) {}

    @PostMapping("/api/first-administrator")
    @ResponseStatus(HttpStatus.CREATED)
    @Operation(summary = "Create the first administrator of a new installation")
    CreatedAdministrator make(@RequestBody Claim claim, HttpServletRequest request) {
        PersonView person = first.create(
                new FirstAdministrator.Claim(
                        Objects.requireNonNullElse(claim.token, ""),
                        Objects.requireNonNullElse(claim.username, ""),
                        Objects.requireNonNullElse(claim.displayName, ""),
                        claim.email == null || claim.email.isBlank() ? null : claim.email,
                        Objects.requireNonNullElse(claim.password, "")),
                request.getRemoteAddr());
        return new CreatedAdministrator(person.id(), person.username(), person.displayName());
    }
}
