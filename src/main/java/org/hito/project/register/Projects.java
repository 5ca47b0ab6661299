package org.hito.project.register;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.initiative.Initiatives;
import org.hito.platform.NotFound;
import org.hito.platform.ReadOnce;
import org.hito.workflow.task.ProjectNames;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The register of projects, for use cases. Who may see one is told by {@link ProjectAccess}. */
@Component
public class Projects implements ProjectNames {

    private final ProjectRepository repository;
    private final WholeProjects whole;
    private final Initiatives initiatives;
    private final Clock clock;

    Projects(ProjectRepository repository, WholeProjects whole, Initiatives initiatives, Clock clock) {
        this.repository = repository;
        this.whole = whole;
        this.initiatives = initiatives;
        this.clock = clock;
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

    /** Of all projects of an initiative, by their ids. */
    public Map<UUID, String> names(UUID initiative) {
        return ReadOnce.read(new In(initiative), () -> repository.namedIn(initiative)).stream()
                .collect(Collectors.toMap(ProjectRepository.Named::id, ProjectRepository.Named::name));
    }

    private record In(UUID initiative) {}

    private record RunningIn(UUID initiative) {}

    public List<Project> all(Collection<UUID> ids) {
        // Long lists are not kept for the rest of the request. A missing project is, such as one of a later day.
        return ids.size() == 1 ? ReadOnce.read(new One(ids.iterator().next()), () -> whole.all(ids)) : whole.all(ids);
    }

    /** Names of what each of these working groups carries, in the order in which it was proposed. */
    public Map<UUID, List<String>> ofGroups(Collection<UUID> groups) {
        return groups.isEmpty()
                ? Map.of()
                : repository.carried(groups).stream()
                        .collect(Collectors.groupingBy(
                                ProjectRepository.Carried::workingGroup,
                                Collectors.mapping(ProjectRepository.Carried::name, Collectors.toList())));
    }

    /** Names by id of what a working group carries, in the order in which it was proposed. */
    public Map<UUID, String> ofGroup(UUID group) {
        Map<UUID, String> names = new LinkedHashMap<>();
        repository.namedOf(group).forEach(it -> names.put(it.id(), it.name()));
        return names;
    }

    /** Those that working groups carry; at least one group. */
    public List<Project> carriedBy(UUID initiative, Collection<UUID> groups) {
        return all(repository.carriedBy(initiative, groups));
    }

    /** Those of an initiative that have not ended, in the order in which they are locked. */
    public List<UUID> running(UUID initiative) {
        return ReadOnce.read(new RunningIn(initiative), () -> repository.running(initiative));
    }

    /** The same of those that a working group carries. */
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
        return "PR-%d-%03d".formatted(clock.instant().atZone(ZoneOffset.UTC).getYear(), repository.nextReference());
    }

    /** Locks the project's row, changes it and stores it; refused while its initiative rests. */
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

    /** The project with its row locked, while its initiative is at work. */
    @Transactional(propagation = Propagation.MANDATORY)
    @SuppressWarnings("ReturnValueIgnored") // the row is to be there and locked; what it holds is read next
    public Project locked(UUID id) {
        repository.lock(id).orElseThrow(() -> new NotFound("problem.project-not-found"));
        Project project = get(id);
        initiatives.mustBeAtWork(project.initiative());
        return project;
    }

    /** Changes it also while the initiative rests or ends. */
    @Transactional(propagation = Propagation.MANDATORY)
    @SuppressWarnings("ReturnValueIgnored") // the row is to be there and locked; what it holds is read next
    public <T> T changeWhatever(UUID id, Function<Project, T> change) {
        repository.lock(id).orElseThrow(() -> new NotFound("problem.project-not-found"));
        Project project = get(id);
        T result = change.apply(project);
        repository.save(project);
        return result;
    }
}
