package org.hito.creation.revision;

import java.time.Clock;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.core.annotation.Order;

/** Ends a revision that is not before the council, and deletes its drafts. */
@CommandRoute(
        name = "discard-strategy-revision",
        summary = "Discard a revision of the strategy with its drafts; for the director",
        page = "/initiatives/{id}/strategy-revisions/{revision}/discard",
        operation = "discardStrategyRevision",
        errors = CommandRoute.Errors.ALL,
        may = "discard",
        notice = "revision.discarded")
@Irreversible("confirm.discard-revision")
@Order(3)
public class DiscardRevision implements ButtonCommand<StrategyRevision, None> {

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final RevisionWriter writer;
    private final Clock clock;

    DiscardRevision(InitiativeAccess access, Initiatives initiatives, RevisionWriter writer, Clock clock) {
        this.access = access;
        this.initiatives = initiatives;
        this.writer = writer;
        this.clock = clock;
    }

    @Override
    public Permission permission(StrategyRevision revision) {
        Initiative initiative = initiatives.get(revision.initiative());
        return access.permission(initiative, TeamRole.DIRECTOR)
                .and(initiative.status().workPermission())
                .unless(!revision.status().open(), () -> StateConflict.harmless("problem.revision.ended"))
                .unless(!revision.status().editable(), () -> StateConflict.harmless("problem.revision.submitted"));
    }

    @Override
    public None execute(StrategyRevision revision) {
        writer.save(
                revision.withStatus(RevisionStatus.DISCARDED, clock.instant()), CreationAuditEvents.REVISION_DISCARDED);
        return None.NONE;
    }
}
