package org.hito.project.register;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.Deliverable.Progress;
import org.hito.project.register.ExpectedResult.Measured;
import org.hito.workflow.engine.ModelFailure;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.PersistenceCreator;
import org.springframework.data.annotation.Version;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.MappedCollection;
import org.springframework.data.relational.core.mapping.Table;

/**
 * The aggregate for a project of an initiative. The BPMN process chooses its next stage, but this class lets it advance
 * only after the review that ends the current stage (a gate) has approved. That decision also releases the money for
 * the next stage.
 */
@Table("project")
public class Project {

    @Id
    private final UUID id;

    private final String reference;
    private final UUID initiative;
    private final @Nullable UUID workingGroup;

    @Embedded.Empty
    private Idea idea;

    private final UUID proposer;
    private final Instant proposedAt;

    @Embedded.Empty
    private ProjectState course;

    @Embedded.Nullable(prefix = "earlier_")
    private final @Nullable EarlierGates earlier;

    @MappedCollection(idColumn = "project", keyColumn = "position")
    private List<BudgetPart> parts;

    @MappedCollection(idColumn = "project", keyColumn = "position")
    private List<ExpectedResult> results;

    @MappedCollection(idColumn = "project", keyColumn = "position")
    private List<Deliverable> deliverables;

    @MappedCollection(idColumn = "project", keyColumn = "position")
    private List<Partner> partners;

    @MappedCollection(idColumn = "project", keyColumn = "position")
    private List<PromisedContribution> contributions;

    @MappedCollection(idColumn = "project", keyColumn = "position")
    private List<SpendingStop> stops;

    @Version
    private @Nullable Integer version;

    @PersistenceCreator
    Project(
            UUID id,
            String reference,
            UUID initiative,
            @Nullable UUID workingGroup,
            Idea idea,
            UUID proposer,
            Instant proposedAt,
            ProjectState course,
            @Nullable EarlierGates earlier,
            List<BudgetPart> parts,
            List<ExpectedResult> results,
            List<Deliverable> deliverables,
            List<Partner> partners,
            List<PromisedContribution> contributions,
            List<SpendingStop> stops,
            @Nullable Integer version) {
        this.id = id;
        this.reference = reference;
        this.initiative = initiative;
        this.workingGroup = workingGroup;
        this.idea = idea;
        this.proposer = proposer;
        this.proposedAt = proposedAt;
        this.course = course;
        this.earlier = earlier;
        this.parts = List.copyOf(parts);
        this.results = List.copyOf(results);
        this.deliverables = List.copyOf(deliverables);
        this.partners = List.copyOf(partners);
        this.contributions = List.copyOf(contributions);
        this.stops = List.copyOf(stops);
        this.version = version;
    }

    static Project proposed(Proposal proposal, String reference, UUID proposer, Instant at) {
        return new Project(
                UUID.randomUUID(),
                reference,
                proposal.initiative(),
                proposal.workingGroup(),
                proposal.idea(),
                proposer,
                at,
                ProjectState.beginning(proposal.path()),
                null,
                proposal.parts(),
                proposal.results(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null);
    }

    /** A project that began elsewhere. It is at the gate after the last one that it passed, or at G4 if it passed them all. */
    static Project imported(
            Proposal proposal,
            @Nullable EarlierGates earlier,
            List<Deliverable> deliverables,
            String reference,
            UUID importer,
            Instant begun) {
        Gate gate = earlier == null
                ? Gate.G0
                : earlier.gate() == Gate.G4 ? Gate.G4 : earlier.gate().after();
        return new Project(
                UUID.randomUUID(),
                reference,
                proposal.initiative(),
                null,
                proposal.idea(),
                importer,
                begun,
                ProjectState.beginning(ProjectPath.FULL).at(gate),
                earlier,
                proposal.parts(),
                proposal.results(),
                deliverables,
                List.of(),
                List.of(),
                List.of(),
                null);
    }

    /** Closes an imported project that passed its last gate elsewhere. */
    public void finishedElsewhere(Instant at) {
        if (earlier == null || earlier.gate() != Gate.G4) {
            throw new IllegalStateException("Project " + reference + " did not pass G4 before its import");
        }
        course = course.closed(at);
    }

    /** Replaces the idea after a gate sent it back, or to change the amount of a small project. */
    public void revise(Idea revised, List<ExpectedResult> promised, List<BudgetPart> planned) {
        course.mustBeBefore(path().first());
        idea = revised;
        results = List.copyOf(promised);
        parts = budget().planned(planned).parts();
    }

    public void formulate(Formulation settled) {
        formulate(settled, Map.of());
    }

    /** @param formerNames what each deliverable was called in the previous formulation, by its new name */
    public void formulate(Formulation settled, Map<String, String> formerNames) {
        course.mustBeBefore(Gate.G2);
        deliverables = Deliverable.replanned(deliverables, settled.deliverables(), formerNames);
        contributions = List.copyOf(settled.contributions());
        partners = List.copyOf(settled.partners());
        parts = budget().planned(settled.parts()).parts();
    }

    /** @param told the progress of each reported deliverable, in order */
    public void progress(List<Progress> told) {
        course.mustBeBefore(Gate.G3);
        boolean all = reportsOnAll();
        Iterator<Progress> next = told.iterator();
        List<Deliverable> after = deliverables.stream()
                .map(it -> (all || it.open()) && next.hasNext() ? it.withProgress(next.next()) : it)
                .toList();
        deliverables = List.copyOf(after);
    }

    /** Returns the deliverables that a progress report covers: the open ones, or all if none is open or the report was returned. */
    public List<Deliverable> reported() {
        return reportsOnAll()
                ? deliverables
                : deliverables.stream().filter(Deliverable::open).toList();
    }

    private boolean reportsOnAll() {
        return recycled() || deliverables.stream().noneMatch(Deliverable::open);
    }

    /** @param told the measured value of each promised result, in order */
    public void measure(List<Measured> told) {
        course.mustBeBefore(Gate.G4);
        List<ExpectedResult> after = new ArrayList<>(results);
        for (int i = 0; i < Math.min(after.size(), told.size()); i++) {
            after.set(i, after.get(i).with(told.get(i)));
        }
        results = List.copyOf(after);
        if (isSmall()) {
            // Its one deliverable is the project itself, and it has no progress report.
            Progress done = new Progress(Deliverable.Status.DONE, 100, null);
            deliverables =
                    deliverables.stream().map(it -> it.withProgress(done)).toList();
        }
    }

    /** @param mustMet whether all mandatory criteria are met; otherwise the project cannot pass */
    public GateResult decide(GateOutcome outcome, @Nullable LocalDate until, boolean mustMet, Instant at) {
        course.mustBe(ProjectStatus.ACTIVE);
        if (outcome == GateOutcome.GO) {
            return go(mustMet, at);
        }
        course = switch (outcome) {
            case HOLD -> course.held(until);
            case RECYCLE -> course.sentBack();
            default -> course.killed(at);
        };
        return GateResult.of(outcome);
    }

    private GateResult go(boolean mustMet, Instant at) {
        if (!mustMet) {
            throw new StateConflict("problem.must-meet-open");
        }
        if (stopped() && gate().compareTo(Gate.G2) >= 0) {
            throw new StateConflict("problem.money-stopped");
        }
        if (gate() == Gate.G4) {
            course = course.closed(at);
            return GateResult.of(GateOutcome.GO);
        }
        boolean cycle = needsAnotherCycle();
        BigDecimal released = release(course.releasePurpose(cycle), at);
        course = course.passed();
        return new GateResult(cycle ? GateResult.CYCLE : GateOutcome.GO.name(), released);
    }

    /** Returns the amount that passing the gate would release now. */
    public BigDecimal nextRelease() {
        return gate() == Gate.G4
                ? BigDecimal.ZERO
                : budget().next(course.releasePurpose(needsAnotherCycle()))
                        .map(BudgetPart::amount)
                        .orElse(BigDecimal.ZERO);
    }

    /** Whether passing the gate starts another cycle of execution, because a deliverable is still in progress. */
    public boolean needsAnotherCycle() {
        return gate() == Gate.G3 && deliverables.stream().anyMatch(Deliverable::open);
    }

    /**
     * Enters the stage that ends at a gate.
     *
     * @param chosen null if the model names no gate, which earlier releases allowed; the standard order then applies
     * @param approved whether the latest decision was to go on from the current gate
     */
    void enter(@Nullable Gate chosen, boolean approved) {
        course.mustBe(ProjectStatus.ACTIVE);
        Gate furthest = approved && !needsAnotherCycle() ? path().after(gate()) : gate();
        Gate next = Objects.requireNonNullElse(chosen, recycled() ? gate().before() : furthest);
        if (next.compareTo(furthest) > 0 || !path().has(next)) {
            throw new ModelFailure.WrongOrder("The model leads to gate " + next + " before " + furthest + " is passed");
        }
        course = course.at(next);
    }

    private BigDecimal release(Purpose purpose, Instant at) {
        Optional<BudgetPart> next = budget().next(purpose);
        next.ifPresent(part -> parts = budget().releasing(part, at).parts());
        return next.map(BudgetPart::amount).orElse(BigDecimal.ZERO);
    }

    /** Puts a small project on the full path. What it has been released stays. */
    public void leaveShortPath() {
        course = course.onFullPath();
    }

    /** Returns a cancelled project to its gate. The budget does not change. */
    public void reopen() {
        course = course.reopened();
    }

    public void resume() {
        course = course.resumed();
    }

    /** Puts the project on hold, without an end date, while its council has adjourned the vote; or ends that hold. */
    public void adjourned(boolean held) {
        course = course.adjourned(held);
    }

    public void kill(Instant at) {
        course = course.killed(at);
    }

    /**
     * Freezes the money because a condition of the approval lapsed. Nothing is spent or released until the condition is met
     * or waived, or the council approves the project again.
     */
    public void stop(SpendingStop lapsed) {
        stops = Stream.concat(stops.stream(), Stream.of(lapsed)).toList();
    }

    /** Removes the stop for a condition that was met late or waived. Returns true if that unfroze the money. */
    public boolean liftStop(UUID condition) {
        boolean before = stopped();
        stops = stops.stream().filter(it -> !it.condition().equals(condition)).toList();
        return before && !stopped();
    }

    /** Removes all stops after a new approval. Returns true if there were any. */
    public boolean liftAllStops() {
        boolean before = stopped();
        stops = List.of();
        return before;
    }

    public Budget budget() {
        return new Budget(parts);
    }

    public ProjectStage stage() {
        return course.stage();
    }

    public Permission mustBeRunning() {
        return Permission.granted().unless(!running(), () -> new StateConflict("problem.project-is." + status()));
    }

    public boolean running() {
        return course.running();
    }

    /** Whether spending is blocked, even of released money. */
    public boolean frozen() {
        return stopped() || status() != ProjectStatus.ACTIVE;
    }

    public UUID id() {
        return id;
    }

    public String reference() {
        return reference;
    }

    public UUID initiative() {
        return initiative;
    }

    public @Nullable UUID workingGroup() {
        return workingGroup;
    }

    public Idea idea() {
        return idea;
    }

    public String name() {
        return idea.name();
    }

    /** Null unless it passed gates before it was imported. */
    public @Nullable EarlierGates earlier() {
        return earlier;
    }

    public UUID proposer() {
        return proposer;
    }

    public Instant proposedAt() {
        return proposedAt;
    }

    public ProjectPath path() {
        return course.path();
    }

    public boolean isSmall() {
        return path() == ProjectPath.SHORT;
    }

    public Gate gate() {
        return course.gate();
    }

    public ProjectStatus status() {
        return course.status();
    }

    /** Whether a gate sent the project back to this stage. */
    public boolean recycled() {
        return course.recycled();
    }

    public @Nullable LocalDate heldUntil() {
        return course.heldUntil();
    }

    public boolean stopped() {
        return !stops.isEmpty();
    }

    public List<SpendingStop> stops() {
        return stops;
    }

    public @Nullable Instant endedAt() {
        return course.endedAt();
    }

    public List<ExpectedResult> results() {
        return results;
    }

    public List<Deliverable> deliverables() {
        return deliverables;
    }

    public List<Partner> partners() {
        return partners;
    }

    public List<PromisedContribution> contributions() {
        return contributions;
    }
}
