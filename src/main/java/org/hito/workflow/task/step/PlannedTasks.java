package org.hito.workflow.task.step;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.workflow.engine.TaskAssignments;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.routing.TaskRouter;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Says what form a task would have, and who would hold it, if it opened now. Callers check who may know that. */
@Component
public class PlannedTasks {

    private final TaskForms forms;
    private final FormEntries entries;
    private final TaskAssignments assignments;
    private final TaskRouter router;
    private final Team team;

    PlannedTasks(TaskForms forms, FormEntries entries, TaskAssignments assignments, TaskRouter router, Team team) {
        this.forms = forms;
        this.entries = entries;
        this.assignments = assignments;
        this.router = router;
        this.team = team;
    }

    /** The form with this moment's initial data, and without a draft. */
    public PreparedForm form(PlannedTask task) {
        Optional<FormEntry> entered = entries.newestAbout(task.initiative().toString(), task.form())
                .filter(it -> it.partOf().equals(task.partOf()) && !it.perMember());
        return forms.prepareAhead(new LoadedTask(
                task.row(),
                List.of(),
                entered.map(it -> it.data().toString()).orElse(null),
                entered.map(FormEntry::rowIds).orElse(ListIds.NONE),
                null));
    }

    /** @param answers with which it starts, with an id in each row; null for a form that was never answered */
    public PreparedForm form(PlannedTask task, @Nullable ObjectNode answers) {
        return forms.prepareAhead(
                answers == null
                        ? new LoadedTask(task.row(), List.of(), null, ListIds.NONE, null)
                        : new LoadedTask(
                                task.row(),
                                List.of(),
                                RowIds.removedFrom(answers).toString(),
                                ListIds.of(answers),
                                null));
    }

    /** Validates the answers as if they completed the task, and runs no handler. Throws with all errors. */
    public FormSubmission.Accepted accept(PlannedTask task, PreparedForm form, ObjectNode answers) {
        return forms.accept(task.row(), form, answers);
    }

    /** The errors for which {@link #accept} would reject the answers. */
    public List<FieldError> errors(PlannedTask task, PreparedForm form, ObjectNode answers) {
        return forms.inspect(task.row(), form, answers).errors();
    }

    /** The form without options and initial data. */
    public PreparedForm emptyForm(PlannedTask task) {
        return forms.withoutData(task.row());
    }

    /** The members of the initiative's team among its holders. */
    public Set<UUID> holdersInTeam(PlannedTask task) {
        TaskAssignment assignment = assignments.of(task.definition(), task.element(), task.form());
        List<Team.Member> members = team.of(task.initiative());
        if (isForTeamRoles(assignment)
                && assignment.includesDirector()
                && assignments
                        .differentFrom(task.definition(), task.element(), task.form())
                        .isEmpty()) {
            return people(members, it -> assignment.groups().contains(it.role().modelName()));
        }
        String key = task.initiative().toString();
        TaskScope scope = router.scope(task.row());
        Set<UUID> excluded = router.excluded(task.definition(), task.element(), task.form(), key, scope);
        Set<UUID> holders =
                router.holders(router.route(task.partOf(), key, task.element(), null, assignment, scope, excluded)
                        .audience());
        return people(members, it -> holders.contains(it.person()));
    }

    /** Whether the model gives the task to roles of the team, and to nobody else. */
    public boolean isForTeamRoles(PlannedTask task) {
        return isForTeamRoles(assignments.of(task.definition(), task.element(), task.form()));
    }

    private static boolean isForTeamRoles(TaskAssignment assignment) {
        return assignment.person().isEmpty()
                && Stream.of(TeamRole.values())
                        .map(TeamRole::modelName)
                        .toList()
                        .containsAll(assignment.groups());
    }

    private static Set<UUID> people(List<Team.Member> members, Predicate<Team.Member> test) {
        return members.stream().filter(test).map(Team.Member::person).collect(Collectors.toSet());
    }
}
