package org.hito.operation.continuity;

import java.util.List;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.EditField;
import org.hito.command.InlineEdit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;

/** Lets the director record how the initiative will continue after a policy, plan or government that backs it ends. */
@CommandRoute(
        name = "prepare-end",
        summary = "Record the preparations for the end of a source of support",
        page = "/initiatives/{id}/continuity/{backing}",
        operation = "continuity_prepare",
        customPage = true)
@LocksInitiative
public class PrepareBackingEnd
        implements InputCommand<PrepareBackingEnd.Subject, BackingPreparationRequest, Backing>,
                SubjectLoader<PrepareBackingEnd.Subject>,
                InlineEdit<PrepareBackingEnd.Subject> {

    public record Subject(Initiative initiative, Backing backing) {}

    private static final String NOT_FOUND = "problem.backing-not-found";
    private static final int MAX_PREPARATION = 2_000;

    private final BackingPreparations preparations;
    private final Backings backings;
    private final InitiativeAccess access;

    PrepareBackingEnd(BackingPreparations preparations, Backings backings, InitiativeAccess access) {
        this.preparations = preparations;
        this.backings = backings;
        this.access = access;
    }

    @Override
    public Subject find(Target target) {
        UUID initiativeId = target.id("problem.initiative-not-found");
        UUID id = target.id("backing", NOT_FOUND);
        Initiative initiative = access.visible(initiativeId);
        return backings.of(List.of(initiative)).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .map(it -> new Subject(initiative, it))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String page(Subject subject) {
        return "/initiatives/" + subject.initiative().id() + "/continuity";
    }

    @Override
    public Permission permission(Subject subject) {
        return preparations.permission(subject.initiative());
    }

    @Override
    public List<EditField> fields(Subject subject, Target posted) {
        return List.of(EditField.of(
                "prepared", "operation.backing.how", subject.backing().prepared()));
    }

    @Override
    public ChangeLog changes(Subject subject) {
        return ChangeLog.ofInitiative(subject.initiative().id(), OperationAuditEvents.BACKING_PREPARED)
                .about(subject.backing().id());
    }

    @Override
    public Backing execute(Subject subject, BackingPreparationRequest input, InputCheck check) {
        String preparation = check.text("prepared", input.prepared(), MAX_PREPARATION);
        check.validate();
        return preparations.prepare(subject.backing(), preparation);
    }
}
