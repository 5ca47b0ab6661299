package org.hito.creation.revision;

import java.time.Clock;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.StateConflict;
import org.springframework.core.annotation.Order;

/** Ends a revision that is not before the council, and deletes its drafts. */
@CommandRoute(
        name = "discard-strategy-revision",
        summary = "Discard a revision of the strategy with its drafts; for the director and professionals",
        page = "/initiatives/{id}/strategy-revisions/{revision}/discard",
        operation = "discardStrategyRevision",
        errors = CommandRoute.Errors.ALL,
        may = "discard",
        notice = "revision.discarded")
@Irreversible("confirm.discard-revision")
@Order(3)
public class DiscardRevision implements ButtonCommand<StrategyRevision, None> {

    private final TeamAccess team;
    private final RevisionWriter writer;
    private final Clock clock;

    DiscardRevision(TeamAccess team, RevisionWriter writer, Clock clock) {
        this.team = team;
        this.writer = writer;
        this.clock = clock;
    }

    @Override
    public Permission permission(StrategyRevision revision) {
        return team.permission(revision.initiative())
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
