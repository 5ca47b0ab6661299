package org.hito.publication.version;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.Processes;
import org.springframework.core.annotation.Order;

/**
 * Submits a prepared version of an initiative's public page for approval. The director submits it, another person approves
 * it, and it cannot be changed afterwards.
 */
@Order(1)
@CommandRoute(
        name = "submit-publication",
        summary = "Submit a version of the public page for approval",
        page = "/initiatives/{id}/publications/{number}/submit",
        operation = "version_submit",
        may = "submit",
        notice = "publication.submitted")
public class SubmitPublicPage implements ButtonCommand<PageVersion, PageVersion> {

    /** The key of the approval process, whose business key is the version's id. */
    public static final String PROCESS = "page-approval";

    private final VersionTable table;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final PublicPageApprovers publicPageApprovers;
    private final Processes processes;
    private final VersionAuditWriter auditLog;
    private final Clock clock;

    SubmitPublicPage(
            VersionTable table,
            Initiatives initiatives,
            InitiativeAccess access,
            PublicPageApprovers publicPageApprovers,
            Processes processes,
            VersionAuditWriter auditLog,
            Clock clock) {
        this.table = table;
        this.initiatives = initiatives;
        this.access = access;
        this.publicPageApprovers = publicPageApprovers;
        this.processes = processes;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Override
    public Permission permission(PageVersion it) {
        return access.permission(initiatives.get(it.initiative()), TeamRole.DIRECTOR)
                .and(initiatives.status(it.initiative()).workPermission())
                .unless(
                        it.status() != VersionStatus.PREPARED,
                        () -> new StateConflict("problem.publication-is." + it.status()))
                .unless(
                        it.status() == VersionStatus.PREPARED
                                && publicPageApprovers.of(it).isEmpty(),
                        () -> new StateConflict("problem.publication-without-approver"));
    }

    @Override
    public PageVersion execute(PageVersion it) {
        Instant now = clock.instant();
        table.updateStatus(it.id(), VersionStatus.TO_APPROVE, null, now, null);
        auditLog.record(SharedAuditEvents.PUBLICATION_SUBMITTED, it, now);
        processes.start(
                PROCESS,
                it.id().toString(),
                Map.of("initiativeId", it.initiative().toString()));
        return table.get(it.id());
    }
}
