package org.hito.publication.version;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.initiative.event.InitiativeWoundUp;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Withdraws a published or submitted version of an initiative's public page at once. The director, the approver and
 * administrators may do this. The page is also withdrawn when its initiative ends, except that an initiative which operated
 * and was closed regularly keeps its last page, marked as ended.
 */
@Order(2)
@CommandRoute(
        name = "withdraw-publication",
        summary = "Withdraw a published or submitted version of the public page",
        page = "/initiatives/{id}/publications/{number}/withdraw",
        operation = "version_withdraw",
        may = "withdraw",
        notice = "publication.withdrawn")
@Irreversible("confirm.withdraw-page")
class WithdrawPublicPage implements ButtonCommand<PageVersion, PageVersion> {

    private static final String WITHDRAWN = "publication.version-withdrawn";

    private final VersionTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final PublicPageApprovers publicPageApprovers;
    private final People people;
    private final Processes processes;
    private final VersionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    WithdrawPublicPage(
            VersionTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            PublicPageApprovers publicPageApprovers,
            People people,
            Processes processes,
            VersionAuditWriter auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.publicPageApprovers = publicPageApprovers;
        this.people = people;
        this.processes = processes;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(PageVersion it) {
        boolean answerable = people.current().has(Role.ADMINISTRATOR) || publicPageApprovers.includesCurrentUser(it);
        Permission permission = answerable
                ? Permission.granted()
                : access.permission(initiatives.get(it.initiative()), TeamRole.DIRECTOR);
        return permission.unless(!standing(it), () -> new StateConflict("problem.publication-is." + it.status()));
    }

    private static boolean standing(PageVersion it) {
        return it.status() == VersionStatus.TO_APPROVE || it.status() == VersionStatus.PUBLISHED;
    }

    @Override
    public PageVersion execute(PageVersion it) {
        withdraw(it, currentUser.person());
        return table.get(it.id());
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWoundUp event) {
        table.published(event.initiative()).ifPresent(it -> table.end(it.id(), clock.instant()));
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWithdrawn event) {
        ended(event.initiative());
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        ended(event.initiative());
    }

    private void ended(UUID initiative) {
        table.of(initiative).stream()
                .filter(it -> standing(it) && it.endedAt() == null)
                .forEach(it -> withdraw(it, null));
    }

    private void withdraw(PageVersion it, @Nullable UUID by) {
        Instant now = clock.instant();
        table.updateStatus(it.id(), VersionStatus.WITHDRAWN, by, now, null);
        auditLog.record(SharedAuditEvents.PUBLICATION_WITHDRAWN, it, now);
        if (it.status() == VersionStatus.TO_APPROVE) {
            processes.sendMessage(WITHDRAWN, SubmitPublicPage.PROCESS, it.id().toString(), Map.of());
        }
    }
}
