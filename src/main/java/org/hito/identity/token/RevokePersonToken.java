package org.hito.identity.token;

import java.util.Objects;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Revokes another person's API token. */
@CommandRoute(
        name = "revoke-person-token",
        summary = "Revoke a token of a person or a service account",
        page = "/people/{id:uuid}/tokens/{token:uuid}/revoke",
        api = "DELETE /api/people/{id:uuid}/tokens/{token:uuid}",
        operation = "people_revoke",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.token.revoked")
@ApiTag(ApiSubject.TOKENS)
@Irreversible("confirm.revoke-token")
class RevokePersonToken
        implements ButtonCommand<RevokePersonToken.Token, None>, SubjectLoader<RevokePersonToken.Token> {

    /** @param back the page that offered the command */
    public record Token(UUID person, UUID id, String back) {}

    private final Tokens tokens;
    private final People people;

    RevokePersonToken(Tokens tokens, People people) {
        this.tokens = tokens;
        this.people = people;
    }

    @Override
    public Token find(Target target) {
        UUID person = target.id("problem.person-not-found");
        String back = switch (Objects.toString(target.parameter("from"), "")) {
            case "list" -> "/tokens";
            case "service" -> "/service-accounts/" + person;
            default -> "/people/" + person;
        };
        return new Token(person, target.id("token", "problem.token-not-found"), back);
    }

    @Override
    public @Nullable String title(Token token) {
        return tokens.label(token.person, token.id).orElse(null);
    }

    @Override
    public String page(Token token) {
        return token.back;
    }

    @Override
    public Permission permission(Token token) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(Token token) {
        tokens.revoke(token.person, token.id);
        return None.NONE;
    }
}
