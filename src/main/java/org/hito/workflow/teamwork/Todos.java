package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FormOption;
import org.hito.initiative.RecordAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.list.SqlSource;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** Reads to-dos for the current user, and says who may change them. */
@Component
@LocksInitiative(TodoTable.INITIATIVE)
public class Todos implements SubjectLoader<Todo> {

    private static final String NOT_FOUND = "problem.todo-not-found";

    private final TodoTable table;
    private final Colleagues colleagues;
    private final RecordAccess access;
    private final Team team;
    private final CurrentUser currentUser;
    private final AsOfReader asOfReader;

    Todos(
            TodoTable table,
            Colleagues colleagues,
            RecordAccess access,
            Team team,
            CurrentUser currentUser,
            AsOfReader asOfReader) {
        this.table = table;
        this.colleagues = colleagues;
        this.access = access;
        this.team = team;
        this.currentUser = currentUser;
        this.asOfReader = asOfReader;
    }

    public Todo get(String id) {
        UUID key = Ids.of(id, NOT_FOUND);
        return asOfReader.readExisting(
                "inbox_todo",
                key,
                () -> table.find(key)
                        .filter(it -> colleagues.mayRead(it.initiative()))
                        .orElseThrow(() -> new NotFound(NOT_FOUND)));
    }

    /** The open or the completed to-dos of an initiative, by due date. */
    public SqlSource<Todo> of(UUID initiative, boolean done) {
        access.requireRead(TeamworkRecords.TODOS, initiative);
        return table.of(initiative, done);
    }

    /** The open to-dos that the current user has created, by due date. */
    public SqlSource<Todo> createdByMe() {
        return table.openCreatedBy(currentUser.person());
    }

    /** The open to-dos about an organisation that the current user may read, by due date. */
    public List<Todo> openAbout(UUID organisation) {
        return table.openAbout(organisation);
    }

    /** The assignee, the creator and the director may change a to-do. */
    public Predicate<Todo> changeableIn(UUID initiative) {
        UUID me = currentUser.person();
        boolean directs = team.of(initiative).contains(new Team.Member(initiative, me, TeamRole.DIRECTOR));
        return todo -> directs || me.equals(todo.assignee()) || me.equals(todo.createdBy());
    }

    Permission permission(Todo todo) {
        boolean involved = changeableIn(todo.initiative()).test(todo);
        return colleagues
                .permission(todo.initiative())
                .unless(!involved, () -> new NotAllowed("problem.todo-not-yours"));
    }

    Permission permissionWhileOpen(Todo todo) {
        return permission(todo).unless(todo.done(), () -> StateConflict.harmless("problem.todo-done"));
    }

    /** Only the page of its phase knows who may do a step. */
    static Permission permissionToEdit(Todo todo) {
        return Permission.granted().unless(todo.step() != null, () -> new StateConflict("problem.todo-of-step"));
    }

    Map<String, List<FormOption>> formOptions(UUID initiative) {
        return Map.of(
                "colleagues",
                colleagues.of(initiative).stream()
                        .map(it -> new FormOption(it.id().toString(), it.displayName()))
                        .toList());
    }

    @Override
    public Todo find(Target target) {
        return get(target.text("id"));
    }

    @Override
    public Todo lock(Target target) {
        table.lock(target.id(NOT_FOUND));
        return find(target);
    }

    @Override
    public String page(Todo todo) {
        return todo.path();
    }

    @Override
    public String title(Todo todo) {
        return todo.title();
    }

    @Override
    public UUID initiative(Todo todo) {
        return todo.initiative();
    }
}
