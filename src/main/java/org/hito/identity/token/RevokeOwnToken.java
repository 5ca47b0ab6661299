package org.hito.identity.token;

import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.OpenToFirms;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.openapi.ApiSubject;
import org.hito.platform.openapi.ApiTag;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Revokes one of the current user's API tokens. */
@CommandRoute(
        name = "revoke-own-token",
        summary = "Revoke one of your tokens",
        page = "/me/tokens/{id:uuid}/revoke",
        api = "DELETE /api/tokens/{id:uuid}",
        operation = "token_revoke",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.token.revoked")
@OpenToFirms
@ApiTag(ApiSubject.TOKENS)
@Irreversible("confirm.revoke-token")
class RevokeOwnToken implements ButtonCommand<UUID, None>, SubjectLoader<UUID> {

    private final Tokens tokens;
    private final CurrentUser currentUser;

    RevokeOwnToken(Tokens tokens, CurrentUser currentUser) {
        this.tokens = tokens;
        this.currentUser = currentUser;
    }

    @Override
    public UUID find(Target target) {
        return target.id("problem.token-not-found");
    }

    @Override
    public @Nullable String title(UUID token) {
        return tokens.label(currentUser.person(), token).orElse(null);
    }

    @Override
    public String page(UUID token) {
        return "/me/tokens";
    }

    /** Another person's token is not found. */
    @Override
    public Permission permission(UUID token) {
        return Permission.granted();
    }

    @Override
    public None execute(UUID token) {
        tokens.revoke(currentUser.person(), token);
        return None.NONE;
    }
}
