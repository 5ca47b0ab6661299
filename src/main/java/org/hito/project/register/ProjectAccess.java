package org.hito.project.register;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.SearchScope;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.council.round.RoundAccess;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Exclusion;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;
import org.springframework.stereotype.Component;

/**
 * The access rules for projects and working groups. Councils and advisers see what was submitted to them, the stage and the
 * totals. Users without access get {@link NotFound}, as for an unknown id.
 */
@Component
public class ProjectAccess {

    private final Projects projects;
    private final WorkingGroups groups;
    private final ProjectSheets sheets;
    private final RoundAccess rounds;
    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Team team;
    private final People people;
    private final CurrentUser currentUser;
    private final AsOfReader asOfReader;
    private final DecidedProjects decidedProjects;

    ProjectAccess(
            Projects projects,
            WorkingGroups groups,
            ProjectSheets sheets,
            RoundAccess rounds,
            Initiatives initiatives,
            InitiativeAccess access,
            Team team,
            People people,
            CurrentUser currentUser,
            AsOfReader asOfReader,
            DecidedProjects decidedProjects) {
        this.asOfReader = asOfReader;
        this.projects = projects;
        this.groups = groups;
        this.sheets = sheets;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.access = access;
        this.team = team;
        this.people = people;
        this.currentUser = currentUser;
        this.decidedProjects = decidedProjects;
    }

    /** Returns the project if the current user may see it. */
    public Project visible(UUID id) {
        return asOfReader.readExisting("project", id, () -> loadVisible(id));
    }

    private Project loadVisible(UUID id) {
        Project project = projects.get(id);
        if (!seesWork(project)) {
            mustBeShown(project);
        }
        return project;
    }

    /**
     * Whether the current user may see the project's work in progress. The team, the working group, other gate deciders and
     * auditors may.
     */
    public boolean seesWork(Project project) {
        return seesWorkOf(project.initiative()) || inGroup(project) || decided().contains(project.id());
    }

    /** The project, if the current user sees its running work; 403 for councils and advisers to whom it was submitted. */
    public Project atWork(UUID id) {
        Project project = visible(id);
        if (!seesWork(project)) {
            throw new NotAllowed("problem.project-work-not-visible");
        }
        return project;
    }

    /** Whether the current user reads its single expenses and receipts. A gate decider is a council member, and gets totals. */
    public boolean seesExpenses(Project project) {
        return seesWorkOf(project.initiative()) || inGroup(project);
    }

    /** The SQL condition that the user is in the working group whose id is in this column. */
    public String inGroupCondition(SearchScope scope, String group) {
        scope.bind(this::bind);
        return "cardinality(:groups) > 0 AND %s IN (SELECT unnest(CAST((SELECT :groups) AS uuid[])))".formatted(group);
    }

    /** The sheets that the current user may read, oldest first. Councils and advisers read those that were submitted to them. */
    public List<ProjectSheet> sheets(Project project) {
        return seesWork(project) ? sheets.of(project.id()) : submitted(project);
    }

    /** Like {@link #sheets}. A council that voted on the project reads its advisers' opinions, and so also the sheets behind them. */
    public List<ProjectSheet> sheetsWithAdvice(Project project) {
        List<ProjectSheet> own = sheets(project);
        boolean voted = own.stream().anyMatch(it -> it.item() != null);
        return sheets.of(project.id()).stream()
                .filter(it -> own.contains(it) || voted && it.request() != null)
                .toList();
    }

    private List<ProjectSheet> submitted(Project project) {
        Set<UUID> bodies = access.bodiesOf(currentUser.person());
        return sheets.of(project.id()).stream()
                .filter(it -> bodies.contains(it.body()))
                .toList();
    }

    /** Returns the projects whose gates the current user decides or decided instead of the director. */
    public Set<UUID> decided() {
        return asOfReader.now(() -> decidedProjects.by(currentUser.person()));
    }

    private static boolean seesWork(Sight sight) {
        return sight == Sight.AUDIT || sight == Sight.TEAM;
    }

    /**
     * The SQL condition that the current user audits {@code project p}, is in its team or group, or decides or decided its gates.
     * Groups and gates are wrapped in subqueries, because the PostgreSQL planner would otherwise estimate each of thousands of ids
     * separately.
     */
    public static final String WORKS_ON = """
            (:all OR EXISTS (SELECT 1 FROM %s t WHERE t.initiative = p.initiative AND t.person = :person)
              OR cardinality(:groups) > 0 AND p.working_group IN (SELECT unnest(CAST((SELECT :groups) AS uuid[])))
              OR cardinality(:decided) > 0 AND p.id IN (SELECT unnest(CAST((SELECT :decided) AS uuid[]))))
            """.formatted(Team.TODAY);

    /**
     * The SQL condition that the current user may see {@code project p}: {@link #WORKS_ON}, or it was submitted to one of their
     * bodies and they are not recused. {@link #bind} sets the parameters, including a flag that skips the search for users with no
     * access at all, such as administrators.
     */
    public static final String SEEN = """
            (:any AND (%s
              OR (p.id IN (SELECT b.project FROM project_sheet b WHERE b.body = ANY (:bodies)) AND NOT EXISTS (
                SELECT 1 FROM project_sheet b JOIN council_item_view i ON i.id = b.item
                WHERE b.project = p.id AND b.body = ANY (:bodies) AND %s))) AND %s)
            """.formatted(WORKS_ON, ItemVisibilitySql.RECUSED, Exclusion.listed("p.initiative"));

    /** The SQL condition that the current user sees the work of {@code project p}. {@link #bindWork} sets its parameters. */
    public static final String WORK_SEEN = SEEN;

    /** A seat in a council is not enough to see a project's work. */
    public StatementSpec bindWork(StatementSpec statement) {
        return bind(statement).param("bodies", new UUID[0]);
    }

    public StatementSpec bind(StatementSpec statement) {
        PersonView person = people.current();
        boolean audits = person.has(Role.AUDITOR);
        Set<UUID> decided = audits ? Set.of() : decided();
        Collection<UUID> working = groups.groupsOf(person.id());
        Set<UUID> bodies = access.bodiesOf(person.id());
        boolean related = Stream.<Collection<UUID>>of(decided, working, bodies).anyMatch(it -> !it.isEmpty())
                || !team.rolesOf(person.id()).isEmpty();
        return statement
                .param("any", audits || related)
                .param("decided", decided.toArray(UUID[]::new))
                .param("all", audits)
                .param("person", person.id())
                .param("groups", working.toArray(UUID[]::new))
                .param("bodies", bodies.toArray(UUID[]::new));
    }

    /** The SQL condition that the user sees the project whose id is in this column. */
    public String searchCondition(SearchScope scope, String project) {
        scope.bind(this::bind);
        return ":any AND (SELECT %s FROM project p WHERE p.id = %s)".formatted(SEEN, project);
    }

    /** Returns the projects submitted to the current user's bodies, except those from which the user is recused. */
    public Set<UUID> shown() {
        Map<UUID, Set<UUID>> items = sheets.submittedTo(access.bodiesOf(currentUser.person()));
        Set<UUID> recused =
                rounds.recusedFrom(items.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        return items.entrySet().stream()
                .filter(it -> Collections.disjoint(it.getValue(), recused))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Members of a body see the projects submitted to it, unless they are recused. */
    private void mustBeShown(Project project) {
        List<ProjectSheet> shown = submitted(project);
        if (shown.isEmpty()) {
            throw new NotFound("problem.project-not-found");
        }
        shown.stream().map(ProjectSheet::item).filter(Objects::nonNull).forEach(rounds::requireDocumentAccess);
    }

    private boolean inGroup(Project project) {
        UUID group = project.workingGroup();
        return group != null
                && asOfReader.now(() -> groups.groupsOf(currentUser.person())).contains(group);
    }

    /** The director and the professional may form working groups while the initiative is active. */
    public Permission permissionToFormGroups(UUID initiative) {
        return runs(initiative)
                ? initiatives.status(initiative).workPermission()
                : Permission.granted().unless(true, () -> new NotAllowed("problem.only-team-forms-groups"));
    }

    /** Those who form working groups also change and close the open ones. */
    public Permission permissionToChange(WorkingGroup group) {
        return permissionToFormGroups(group.initiative())
                .unless(!group.open(), () -> new StateConflict("problem.group-closed"));
    }

    /** Returns an initiative's working groups: all of them for users who may see its work, and otherwise the user's own. */
    public List<WorkingGroup> groupsOf(UUID initiative) {
        List<WorkingGroup> mine = myGroups().stream()
                .filter(it -> it.initiative().equals(initiative))
                .toList();
        if (mine.isEmpty() || seesWorkOf(initiative)) {
            access.requireWorkAccess(initiative);
            return groups.of(initiative);
        }
        return mine;
    }

    /** Returns the current user's working groups. */
    public List<WorkingGroup> myGroups() {
        return groups.ofPerson(currentUser.person());
    }

    /** Returns a page of the current user's working groups, ordered by theme. */
    public PageOf<WorkingGroup> myGroups(@Nullable String after, int limit) {
        return groups.ofPerson(currentUser.person(), after, limit);
    }

    /** Returns the group if the current user belongs to it or may see its initiative's work. */
    public WorkingGroup group(UUID id) {
        return asOfReader.readExisting("project_group", id, () -> known(id));
    }

    private WorkingGroup known(UUID id) {
        return groups.find(id)
                .filter(it -> groups.groupsOf(currentUser.person()).contains(it.id()) || seesWorkOf(it.initiative()))
                .orElseThrow(() -> new NotFound("problem.group-not-found"));
    }

    /** Whether the current user may see the work in all of an initiative's projects, as its team and auditors may. */
    public boolean seesWorkOf(UUID initiative) {
        return seesWork(access.sight(initiatives.get(initiative)));
    }

    /** True for a member of a working group who is neither in the team nor an auditor. */
    public boolean seesOnlyOwnGroups(UUID initiative) {
        return !seesWorkOf(initiative)
                && myGroups().stream().anyMatch(it -> it.initiative().equals(initiative));
    }

    /** Whether the current user is the initiative's director or professional. */
    public boolean runs(UUID initiative) {
        return team.membershipsOf(currentUser.person(), List.of(initiative)).stream()
                .anyMatch(it -> it.role() != TeamRole.SECRETARY);
    }

    /** Members of the team and of working groups may propose projects while the initiative is active. Outsiders get a 404. */
    public Permission permissionToPropose(Initiative initiative) {
        return Permission.granted()
                .unless(
                        !mayPropose(initiative.id()),
                        () -> access.seesMoreThanName(initiative)
                                ? new NotAllowed("problem.only-members-propose")
                                : new NotFound("problem.initiative-not-found"))
                .and(initiative.status().workPermission());
    }

    /** The team and the project's working group may correct or annul it while the initiative is active. */
    Permission permissionToCorrect(Project project) {
        return Permission.granted()
                .unless(
                        !inTeam(project.initiative()) && !inGroup(project),
                        () -> new NotAllowed("problem.only-members-correct-project"))
                .and(initiatives.status(project.initiative()).workPermission());
    }

    /** Whether the current user is in the initiative's team or in one of its open working groups. */
    private boolean mayPropose(UUID initiative) {
        return inTeam(initiative) || groups.inOpenGroup(initiative, currentUser.person());
    }

    /** Returns the groups for which the current user may propose a project. Users outside the team may choose only their own. */
    public List<WorkingGroup> proposingGroups(UUID initiative) {
        return (inTeam(initiative) ? groups.of(initiative) : myGroups())
                .stream()
                        .filter(it -> it.open() && it.initiative().equals(initiative))
                        .toList();
    }

    public boolean inTeam(UUID initiative) {
        return !team.membershipsOf(currentUser.person(), List.of(initiative)).isEmpty();
    }
}
