package org.hito.identity.password;

import java.util.Objects;
import org.hito.command.CommandRoute;
import org.hito.command.ETagSource;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.command.Versioned;
import org.hito.identity.OpenToFirms;
import org.hito.identity.account.PasswordChange;
import org.hito.identity.person.AccountVersions;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.text.Verbatim;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Changes the current user's password, revokes all their tokens and ends their other sessions. It has no surrounding transaction, because the throttle must count a failed attempt. */
@CommandRoute(
        name = "change-own-password",
        summary = "Change your password, which revokes all your tokens",
        page = "/me/password",
        api = "PUT /api/me/password",
        operation = "myPassword_change",
        status = HttpStatus.NO_CONTENT,
        customPage = true,
        transactional = false)
@OpenToFirms
@ETagSource("/api/me")
public class ChangeOwnPassword
        implements InputCommand<ChangeOwnPassword.Session, ChangeOwnPassword.Change, None>,
                SubjectLoader<ChangeOwnPassword.Session>,
                Versioned<ChangeOwnPassword.Session> {

    private static final String SESSION = "session";

    /** @param id null for an API call */
    public record Session(@Nullable String id) {}

    public record Change(
            @Verbatim @Nullable String current,
            @Verbatim @Nullable String password) {}

    private final PasswordChange passwords;
    private final AccountVersions versions;
    private final CurrentUser currentUser;

    ChangeOwnPassword(PasswordChange passwords, AccountVersions versions, CurrentUser currentUser) {
        this.passwords = passwords;
        this.versions = versions;
        this.currentUser = currentUser;
    }

    /** The target of a change in a browser, whose session stays open. */
    public static Target inSession(String id) {
        return Target.NONE.with(SESSION, id);
    }

    @Override
    public Session find(Target target) {
        return new Session(target.variables().get(SESSION));
    }

    @Override
    public String page(Session session) {
        return "/me";
    }

    /** The effect verifies the current password. */
    @Override
    public Permission permission(Session session) {
        return Permission.granted();
    }

    @Override
    public Object state(Session session) {
        return versions.state(currentUser.person());
    }

    @Override
    public None execute(Session session, Change input, InputCheck check) {
        passwords.changeOwn(
                Objects.requireNonNullElse(input.current, ""),
                Objects.requireNonNullElse(input.password, ""),
                session.id);
        return None.NONE;
    }
}
