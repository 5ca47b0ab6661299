package org.hito.project.register;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.initiative.Initiatives;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.ReferenceNumbers;
import org.hito.workflow.task.ProjectNames;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Loads and stores projects for use cases. {@link ProjectAccess} checks who may see them. */
@Component
public class Projects implements ProjectNames {

    public static final String INITIATIVE = "SELECT initiative FROM project WHERE id = :id";

    private final ProjectRepository repository;
    private final ProjectAggregateReader projectAggregateReader;
    private final Initiatives initiatives;
    private final Clock clock;
    private final InitiativeLocks locks;

    Projects(
            ProjectRepository repository,
            ProjectAggregateReader projectAggregateReader,
            Initiatives initiatives,
            Clock clock,
            InitiativeLocks locks) {
        this.repository = repository;
        this.projectAggregateReader = projectAggregateReader;
        this.initiatives = initiatives;
        this.clock = clock;
        this.locks = locks;
    }

    public Project get(UUID id) {
        return all(List.of(id)).stream().findFirst().orElseThrow(() -> new NotFound("problem.project-not-found"));
    }

    private record One(UUID id) {}

    @Override
    public Map<UUID, String> names(Collection<UUID> ids) {
        return repository.named(ids).stream()
                .collect(Collectors.toMap(ProjectRepository.Named::id, ProjectRepository.Named::name));
    }

    /** Returns the names of an initiative's projects by id. */
    public Map<UUID, String> names(UUID initiative) {
        return RequestCache.read(new In(initiative), () -> repository.namedIn(initiative)).stream()
                .collect(Collectors.toMap(ProjectRepository.Named::id, ProjectRepository.Named::name));
    }

    private record In(UUID initiative) {}

    private record RunningIn(UUID initiative) {}

    public List<Project> all(Collection<UUID> ids) {
        // Only single projects are cached for the request. A missing one, such as a project created after the as-of
        // date, is cached too.
        return ids.size() == 1
                ? RequestCache.read(new One(ids.iterator().next()), () -> projectAggregateReader.all(ids))
                : projectAggregateReader.all(ids);
    }

    /** Returns the names of each working group's projects, in the order in which they were proposed. */
    public Map<UUID, List<String>> ofGroups(Collection<UUID> groups) {
        return groups.isEmpty()
                ? Map.of()
                : repository.carried(groups).stream()
                        .collect(Collectors.groupingBy(
                                ProjectRepository.Carried::workingGroup,
                                Collectors.mapping(ProjectRepository.Carried::name, Collectors.toList())));
    }

    /** Returns the names of a working group's projects by id, in the order in which they were proposed. */
    public Map<UUID, String> ofGroup(UUID group) {
        Map<UUID, String> names = new LinkedHashMap<>();
        repository.namedOf(group).forEach(it -> names.put(it.id(), it.name()));
        return names;
    }

    /** Returns the projects of these working groups. Pass at least one group. */
    public List<Project> carriedBy(UUID initiative, Collection<UUID> groups) {
        return all(repository.carriedBy(initiative, groups));
    }

    /** Returns the ids of an initiative's running projects. */
    public List<UUID> running(UUID initiative) {
        return RequestCache.read(new RunningIn(initiative), () -> repository.running(initiative));
    }

    /** Returns the ids of a working group's running projects. */
    public List<UUID> running(WorkingGroup group) {
        return repository.runningOf(group.id());
    }

    public Project add(Proposal proposal, UUID proposer) {
        return repository.save(Project.proposed(proposal, nextReference(), proposer, clock.instant()));
    }

    /** Stores a project that began elsewhere. The caller writes the audit entry. */
    public Project addImported(
            Proposal proposal,
            @Nullable EarlierGates earlier,
            List<Deliverable> deliverables,
            UUID importer,
            Instant begun) {
        return repository.save(Project.imported(proposal, earlier, deliverables, nextReference(), importer, begun));
    }

    private String nextReference() {
        return ReferenceNumbers.next("PR", clock.instant(), repository::nextReference);
    }

    /** Changes and stores the project under its initiative's lock. Throws unless its initiative is active. */
    @Transactional(propagation = Propagation.MANDATORY)
    public <T> T change(UUID id, Function<Project, T> change) {
        Project project = locked(id);
        T result = change.apply(project);
        repository.save(project);
        return result;
    }

    /**
     * Moves a project to a stage; see {@link Project#enter}. Only the gate is written, because saving would rewrite all the project's lists.
     *
     * @param approved the gate of the latest decision if that was to go on, and otherwise null
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public Project enter(UUID id, @Nullable Gate chosen, @Nullable Gate approved) {
        Project project = get(id);
        project.enter(chosen, project.gate() == approved);
        repository.updateGate(id, project.gate());
        return project;
    }

    /** Locks the project's initiative, and returns the project. Throws unless its initiative is active. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Project locked(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        Project project = get(id);
        initiatives.requireActive(project.initiative());
        return project;
    }

    /** Changes the project even if its initiative is on hold or closing. */
    @Transactional(propagation = Propagation.MANDATORY)
    public <T> T changeEvenIfInactive(UUID id, Function<Project, T> change) {
        locks.lockOwner(INITIATIVE, id);
        Project project = get(id);
        T result = change.apply(project);
        repository.save(project);
        return result;
    }
}
