package org.hito.identity.provider;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.OpenToFirms;
import org.hito.identity.account.AccountProvisioning;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Unlinks an account at an identity provider and removes the roles that came with it. The only way to sign in cannot be unlinked. */
@CommandRoute(
        name = "unlink-account",
        summary = "Unlink one of your accounts at an identity provider",
        page = "/me/accounts/{id:uuid}/leave",
        api = "DELETE /api/me/accounts/{id:uuid}",
        operation = "myAccounts_leaveAccount",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.elsewhere.left")
@OpenToFirms
@Irreversible("confirm.unlink-account")
class UnlinkAccount implements ButtonCommand<UUID, None>, SubjectLoader<UUID> {

    private final LinkedAccountTable accounts;
    private final IdentityProviders identityProviders;
    private final AccountProvisioning provisioning;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;

    UnlinkAccount(
            LinkedAccountTable accounts,
            IdentityProviders identityProviders,
            AccountProvisioning provisioning,
            CurrentUser currentUser,
            AuditLog auditLog) {
        this.accounts = accounts;
        this.identityProviders = identityProviders;
        this.provisioning = provisioning;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
    }

    @Override
    public UUID find(Target target) {
        return target.id("problem.account-not-found");
    }

    @Override
    public @Nullable String title(UUID id) {
        return accounts.of(currentUser.person()).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .map(it -> identityProviders.name(it.provider()) + " · " + it.label())
                .orElse(null);
    }

    @Override
    public String page(UUID id) {
        return "/me/accounts";
    }

    /** Another person's account is not found. */
    @Override
    public Permission permission(UUID id) {
        return Permission.granted();
    }

    @Override
    public None execute(UUID id) {
        UUID person = currentUser.person();
        List<LinkedAccountTable.LinkedAccount> mine = accounts.of(person);
        LinkedAccountTable.LinkedAccount account = mine.stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.account-not-found"));
        if (mine.size() == 1 && !provisioning.hasPassword(person)) {
            throw new StateConflict("problem.only-way-in");
        }
        provisioning.syncRoles(person, accounts.roles(id), Map.of());
        accounts.remove(id);
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, IdentityAuditEvents.ACCOUNT_LEFT)
                .with("person", person.toString())
                .with("provider", identityProviders.name(account.provider())));
        return None.NONE;
    }
}
