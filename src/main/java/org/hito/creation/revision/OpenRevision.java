package org.hito.creation.revision;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/** Opens a revision of an approved strategy. Nothing changes until the council approves it. */
@CommandRoute(
        name = "open-strategy-revision",
        summary = "Open a revision of the strategy once milestone 2 is approved; for the director",
        page = "/initiatives/{id}/strategy-revisions",
        operation = "openStrategyRevision",
        status = HttpStatus.CREATED,
        optionalBody = true,
        errors = CommandRoute.Errors.ALL,
        back = "/initiatives/{id}/strategy-revisions",
        notice = "revision.opened")
public class OpenRevision implements InputCommand<Initiative, StepChoice, StrategyRevision> {

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final RevisionTable table;
    private final RevisionSteps steps;
    private final RevisionWriter writer;
    private final Clock clock;

    OpenRevision(
            InitiativeAccess access,
            Initiatives initiatives,
            RevisionTable table,
            RevisionSteps steps,
            RevisionWriter writer,
            Clock clock) {
        this.access = access;
        this.initiatives = initiatives;
        this.table = table;
        this.steps = steps;
        this.writer = writer;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative, TeamRole.DIRECTOR).and(StrategyRevision.revisable(initiative));
    }

    /** It runs under the lock, so it reads the initiative again. */
    @Override
    public Permission precondition(Initiative initiative) {
        return StrategyRevision.revisable(initiatives.get(initiative.id()))
                .unless(
                        table.open(initiative.id()).isPresent(),
                        () -> StateConflict.harmless("problem.revision.one-is-open"));
    }

    @Override
    public StepChoice fromPage(Target target) {
        return StepChoice.ticked(target);
    }

    @Override
    public StrategyRevision execute(Initiative initiative, StepChoice input, InputCheck check) {
        UUID id = initiative.id();
        List<String> chosen = input.among(steps.options(id, null), check);
        check.validate();
        StrategyRevision opened = writer.save(
                new StrategyRevision(
                        UUID.randomUUID(),
                        id,
                        table.of(id).size() + 1,
                        steps.activeDefinition(),
                        chosen,
                        RevisionStatus.DRAFT,
                        null,
                        clock.instant(),
                        null),
                CreationAuditEvents.REVISION_OPENED);
        writer.announce(opened, initiative, steps.writers(id));
        return opened;
    }

    @Override
    public Redirect redirect(Initiative initiative, StrategyRevision opened, Redirect standard) {
        return standard.to(opened.path());
    }

    @Override
    public String location(StrategyRevision opened) {
        return "/api" + opened.path();
    }
}
