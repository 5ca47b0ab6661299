package org.hito.identity.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.command.NotACommand;
import org.hito.identity.OpenToFirms;
import org.hito.identity.PersonView;
import org.hito.identity.TokenArea;
import org.hito.identity.TokenGrant;
import org.hito.identity.TokenScope;
import org.hito.identity.signin.SecondFactor;
import org.hito.identity.signin.SignIn;
import org.hito.identity.token.TokenPolicy;
import org.hito.identity.token.TokenRequest;
import org.hito.identity.token.TokenTerms;
import org.hito.identity.token.Tokens;
import org.hito.platform.Secret;
import org.hito.platform.idempotency.AuthenticatesCaller;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotSignedIn;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The REST endpoints that create API tokens and list the caller's own. Creating one requires the password, so that a
 * token cannot be used to get one with a wider scope or a longer life.
 */
@RestController
@RequestMapping("/api/tokens")
@ApiTag(ApiSubject.TOKENS)
@OpenToFirms
class TokenApi {

    private final SignIn signIn;
    private final Tokens tokens;
    private final TokenPolicy policy;
    private final TokenRequestReader reader;
    private final ObjectProvider<SecondFactor> second;

    TokenApi(
            SignIn signIn,
            Tokens tokens,
            TokenPolicy policy,
            TokenRequestReader reader,
            ObjectProvider<SecondFactor> second) {
        this.signIn = signIn;
        this.tokens = tokens;
        this.policy = policy;
        this.reader = reader;
        this.second = second;
    }

    record NewToken(
            UUID id,
            @Secret String token,
            Instant expiresAt,
            @Nullable String name,
            TokenScope scope,
            @Nullable List<String> topics,
            @Nullable List<TokenArea> areas) {}

    record OwnToken(
            UUID id,
            @Nullable String name,
            TokenScope scope,
            @Nullable List<String> topics,
            @Nullable List<TokenArea> areas,
            Instant createdAt,
            Instant expiresAt,
            @Nullable Instant lastUsedAt,
            boolean current) {}

    @PostMapping
    @Operation(
            summary = "Create a token, with your user name and password",
            requestBody =
                    @RequestBody(
                            content =
                                    @Content(
                                            mediaType = "application/json",
                                            schema = @Schema(implementation = TokenRequest.class))))
    @AuthenticatesCaller
    @NotACommand(NotACommand.Reason.TOKEN)
    ResponseEntity<NewToken> make(
            @RequestHeader(name = HttpHeaders.AUTHORIZATION, required = false) @Nullable String authorization,
            HttpServletRequest request)
            throws IOException {
        String problem =
                TokenGrant.current().isPresent() ? "problem.token-needs-password" : "problem.wrong-credentials";
        PersonView known = BasicCredentials.parse(authorization)
                .flatMap(it -> signIn.byPassword(it.username(), it.password(), request.getRemoteAddr()))
                .orElseThrow(() -> new NotSignedIn(problem, BasicCredentials.CHALLENGE));
        if (second.stream().anyMatch(it -> it.requiredFor(known, request.isSecure()))) {
            throw new NotAllowed("problem.token-needs-passkey");
        }
        Idempotency.authenticated(known.id());
        TokenTerms terms = policy.terms(known, reader.read(request));
        Tokens.CreatedToken createdToken = tokens.create(known.id(), terms);
        return ResponseEntity.status(HttpStatus.CREATED)
                .body(new NewToken(
                        createdToken.id(),
                        createdToken.token(),
                        createdToken.expiresAt(),
                        terms.name(),
                        terms.scope(),
                        terms.topics(),
                        terms.areas()));
    }

    @GetMapping
    @Operation(summary = "List your valid tokens")
    PageOf<OwnToken> list(@AuthenticationPrincipal SignedInPerson principal) {
        return new PageOf<>(
                tokens.of(principal.personId()).stream()
                        .map(it -> new OwnToken(
                                it.id(),
                                it.name(),
                                it.scope(),
                                it.topics(),
                                it.areas(),
                                it.createdAt(),
                                it.expiresAt(),
                                it.lastUsedAt(),
                                it.id().equals(principal.token())))
                        .toList(),
                null);
    }
}
