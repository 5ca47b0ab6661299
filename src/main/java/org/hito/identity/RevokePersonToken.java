package org.hito.identity;

import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Revokes another person's API token. */
@CommandRoute(
        name = "revoke-person-token",
        summary = "Revoke a person's token",
        page = "/people/{id:uuid}/tokens/{token:uuid}/revoke",
        api = "DELETE /api/people/{id:uuid}/tokens/{token:uuid}",
        operation = "people_revoke",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.token.revoked")
@Irreversible("confirm.revoke-token")
public class RevokePersonToken
        implements ButtonCommand<RevokePersonToken.Token, None>, SubjectLoader<RevokePersonToken.Token> {

    public record Token(UUID person, UUID id) {}

    private final Tokens tokens;
    private final People people;

    RevokePersonToken(Tokens tokens, People people) {
        this.tokens = tokens;
        this.people = people;
    }

    @Override
    public Token find(Target target) {
        return new Token(target.id("problem.person-not-found"), target.id("token", "problem.token-not-found"));
    }

    @Override
    public String page(Token token) {
        return "/people/" + token.person;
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
