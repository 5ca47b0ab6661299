package org.hito.creation.revision;

import java.util.List;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.Target;
import org.hito.creation.CreationAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.springframework.core.annotation.Order;

/** Changes which steps a revision has. The draft of a step that is left out stays until the revision ends. */
@CommandRoute(
        name = "choose-revision-steps",
        summary = "Change the steps of a strategy revision before it is submitted; for the director",
        page = "/initiatives/{id}/strategy-revisions/{revision}/steps",
        errors = CommandRoute.Errors.ALL,
        may = "steps",
        notice = "revision.steps.changed")
@Order(1)
public class ChooseRevisionSteps implements InputCommand<StrategyRevision, StepChoice, None> {

    private final InitiativeAccess access;
    private final Initiatives initiatives;
    private final RevisionSteps steps;
    private final RevisionWriter writer;

    ChooseRevisionSteps(InitiativeAccess access, Initiatives initiatives, RevisionSteps steps, RevisionWriter writer) {
        this.access = access;
        this.initiatives = initiatives;
        this.steps = steps;
        this.writer = writer;
    }

    @Override
    public Permission permission(StrategyRevision revision) {
        Initiative initiative = initiatives.get(revision.initiative());
        return access.permission(initiative, TeamRole.DIRECTOR).and(revision.editable(initiative));
    }

    @Override
    public StepChoice fromPage(Target target) {
        return StepChoice.ticked(target);
    }

    @Override
    public None execute(StrategyRevision revision, StepChoice input, InputCheck check) {
        List<String> chosen = input.among(steps.options(revision.initiative(), revision), check);
        check.validate();
        if (!chosen.equals(revision.steps())) {
            writer.save(revision.withSteps(chosen), CreationAuditEvents.REVISION_STEPS_CHOSEN);
        }
        return None.NONE;
    }
}
