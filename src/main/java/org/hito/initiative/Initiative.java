package org.hito.initiative;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.PersistenceCreator;
import org.springframework.data.annotation.Version;
import org.springframework.data.relational.core.mapping.MappedCollection;
import org.springframework.data.relational.core.mapping.Table;

/**
 * A cluster initiative: an organised effort of a region's firms, government and academia to develop a cluster. It is
 * created in four phases, each ending in a milestone that a council approves. The aggregate enforces that a phase
 * begins only after the previous milestone is approved, and phase IV only after the official launch.
 */
@Table("initiative")
public class Initiative {

    @Id
    private final UUID id;

    private final String reference;
    private String name;
    private String economicActivity;
    private String activityName;
    private String territory;
    private UUID director;
    private @Nullable UUID standIn;
    private @Nullable LocalDate standInUntil;
    private @Nullable UUID body;
    private final boolean demo;
    private final Instant registeredAt;

    private InitiativeStatus status;
    private @Nullable InitiativeStatus statusBeforeHold;
    private @Nullable LocalDate heldUntil;
    private @Nullable Phase phase;
    private @Nullable LocalDate launchedOn;
    private @Nullable Instant closedAt;
    private @Nullable UUID advisoryBody;
    private @Nullable Exclusion exclusion;

    @MappedCollection(idColumn = "initiative", keyColumn = "position")
    private final List<Milestone> milestones;

    @Version
    private @Nullable Integer version;

    @PersistenceCreator
    Initiative(
            UUID id,
            String reference,
            String name,
            String economicActivity,
            String activityName,
            String territory,
            UUID director,
            @Nullable UUID standIn,
            @Nullable LocalDate standInUntil,
            @Nullable UUID body,
            boolean demo,
            Instant registeredAt,
            InitiativeStatus status,
            @Nullable InitiativeStatus statusBeforeHold,
            @Nullable LocalDate heldUntil,
            @Nullable Phase phase,
            @Nullable LocalDate launchedOn,
            @Nullable Instant closedAt,
            @Nullable UUID advisoryBody,
            @Nullable Exclusion exclusion,
            List<Milestone> milestones,
            @Nullable Integer version) {
        this.id = id;
        this.reference = reference;
        this.name = name;
        this.economicActivity = economicActivity;
        this.activityName = activityName;
        this.territory = territory;
        this.director = director;
        this.standIn = standIn;
        this.standInUntil = standInUntil;
        this.body = body;
        this.demo = demo;
        this.registeredAt = registeredAt;
        this.status = status;
        this.statusBeforeHold = statusBeforeHold;
        this.heldUntil = heldUntil;
        this.phase = phase;
        this.launchedOn = launchedOn;
        this.closedAt = closedAt;
        this.advisoryBody = advisoryBody;
        this.exclusion = exclusion;
        this.milestones = new ArrayList<>(milestones);
        this.version = version;
    }

    static Initiative registered(UUID id, String reference, Registration data, UUID director, Instant at) {
        List<Milestone> milestones = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            milestones.add(Milestone.planned(phase, data.planned().get(phase.ordinal())));
        }
        return new Initiative(
                id,
                reference,
                data.name(),
                data.economicActivity(),
                data.activityName(),
                data.territory(),
                director,
                null,
                null,
                data.body(),
                data.demo(),
                at,
                InitiativeStatus.REGISTERED,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                milestones,
                null);
    }

    /**
     * Creates an initiative that began before it was imported into Hito.
     *
     * @param passed when its past milestones were decided, in order
     * @param launched the day of its official launch, or null if it is not launched yet
     */
    static Initiative imported(
            UUID id,
            String reference,
            Registration data,
            List<Instant> passed,
            @Nullable LocalDate launched,
            UUID director,
            Instant at) {
        Initiative initiative = registered(id, reference, data, director, at);
        initiative.applyProgress(data.planned(), passed, launched);
        return initiative;
    }

    /**
     * Corrects the progress that was entered at import. The initiative must then enter its phase again.
     *
     * @param days the dates of all milestones, in order: decided before the import, or planned
     * @param passed when the imported milestones were decided
     */
    public void correctImportedProgress(List<LocalDate> days, List<Instant> passed, @Nullable LocalDate launched) {
        requireActive();
        applyProgress(days, passed, launched);
        phase = null;
        status = InitiativeStatus.REGISTERED;
    }

    private void applyProgress(List<LocalDate> days, List<Instant> passed, @Nullable LocalDate launched) {
        for (Phase it : Phase.values()) {
            int place = it.ordinal();
            LocalDate day = days.get(place);
            replace(
                    place < passed.size()
                            ? Milestone.imported(it, day, passed.get(place))
                            : Milestone.planned(it, day));
        }
        launchedOn = launched;
    }

    /** Corrects the date of a milestone that was decided before the import. */
    public void correctImportedMilestone(Phase phase, LocalDate day, Instant at) {
        if (milestone(phase).broughtIn()) {
            replace(Milestone.imported(phase, day, at));
        }
    }

    /** Marks a milestone that was brought in as having no record of its own. A correction of its date removes the mark. */
    public void markUndocumented(Phase phase) {
        replace(milestone(phase).asUndocumented());
    }

    /** Corrects the date of an official launch that took place before the import. */
    public void correctImportedLaunch(LocalDate day) {
        launchedOn = day;
    }

    /** Corrects the name, economic activity and territory. */
    public void describe(String rightName, String activity, String nameOfActivity, String where) {
        name = rightName;
        economicActivity = activity;
        activityName = nameOfActivity;
        territory = where;
    }

    /** Begins a phase, or resumes it after a return. Returns the round number of its next submission. */
    public int enter(Phase entered) {
        requireStatusOtherThan(InitiativeStatus.CLOSED, InitiativeStatus.OPERATING);
        // When a phase is resumed after a return, the previous milestone may be under vote again because a condition
        // lapsed.
        boolean ready = phase == entered
                || entered.previous()
                        .map(before -> milestone(before).status().approved())
                        .orElse(true);
        boolean launched = entered != Phase.IMPLEMENTATION || launchedOn != null;
        if (!ready || !launched || milestone(entered).status().approved()) {
            throw new StateConflict("problem.phase-not-open", entered);
        }
        phase = entered;
        if (status == InitiativeStatus.ON_HOLD) {
            statusBeforeHold = InitiativeStatus.IN_CREATION;
        } else {
            status = InitiativeStatus.IN_CREATION;
        }
        return milestone(entered).round() + 1;
    }

    /** Submits the phase's work to the council and increments its number of submissions. */
    public void submit(Phase submitted) {
        requireActive();
        MilestoneStatus now = milestone(submitted).status();
        if (phase != submitted || (now != MilestoneStatus.PENDING && now != MilestoneStatus.RETURNED)) {
            throw new StateConflict("problem.milestone-not-open", submitted.number());
        }
        for (Phase before = submitted; before.previous().isPresent(); ) {
            before = before.previous().get();
            if (!milestone(before).status().approved()) {
                throw new StateConflict("problem.milestone-reopened", before.number());
            }
        }
        replace(milestone(submitted).submitted());
    }

    /** Sends the milestone to the council again because a condition of its approval lapsed. Running work continues. */
    public void reopen(Phase reopened) {
        requireStatusOtherThan(InitiativeStatus.CLOSED);
        MilestoneStatus now = milestone(reopened).status();
        if (!now.approved() && now != MilestoneStatus.RETURNED) {
            throw new StateConflict("problem.milestone-not-open", reopened.number());
        }
        replace(milestone(reopened).submitted());
    }

    /** Records the council's decision. A rejection closes the initiative, unless it is already operating. */
    public void decided(Phase decided, MilestoneStatus outcome, Instant at) {
        MilestoneStatus now = milestone(decided).status();
        if (now != MilestoneStatus.SUBMITTED && now != MilestoneStatus.HELD) {
            throw new StateConflict("problem.milestone-not-submitted", decided.number());
        }
        replace(milestone(decided).decided(outcome, at));
        if (outcome == MilestoneStatus.REJECTED && status != InitiativeStatus.OPERATING) {
            close(at);
        }
    }

    /** The submission was recalled before any vote. It keeps its number, and the next one gets a new number. */
    public void recall(Phase submitted) {
        MilestoneStatus now = milestone(submitted).status();
        if (now != MilestoneStatus.SUBMITTED && now != MilestoneStatus.HELD) {
            throw new StateConflict("problem.milestone-not-submitted", submitted.number());
        }
        replace(milestone(submitted).withStatus(MilestoneStatus.PENDING));
    }

    /** Records that the round on a milestone was adjourned or resumed. */
    public void adjourned(Phase submitted, boolean held) {
        replace(milestone(submitted).withStatus(held ? MilestoneStatus.HELD : MilestoneStatus.SUBMITTED));
    }

    /** The official launch before press and community, between the third milestone and phase IV. */
    public void launched(LocalDate date) {
        requireActive();
        if (!milestone(Phase.STRUCTURING).status().approved() || launchedOn != null) {
            throw new StateConflict("problem.launch-not-open");
        }
        launchedOn = date;
    }

    public void beginOperation() {
        if (!milestone(Phase.IMPLEMENTATION).status().approved()) {
            throw new StateConflict("problem.milestone-not-submitted", Phase.IMPLEMENTATION.number());
        }
        phase = null;
        status = InitiativeStatus.OPERATING;
    }

    /** @param until day of resumption, or null until resumed by hand */
    public void hold(@Nullable LocalDate until) {
        requireStatusOtherThan(InitiativeStatus.CLOSED, InitiativeStatus.ON_HOLD);
        statusBeforeHold = status;
        status = InitiativeStatus.ON_HOLD;
        heldUntil = until;
    }

    public void resume() {
        if (status != InitiativeStatus.ON_HOLD || statusBeforeHold == null) {
            throw new StateConflict("problem.not-on-hold");
        }
        status = statusBeforeHold;
        statusBeforeHold = null;
        heldUntil = null;
    }

    public void withdraw(Instant at) {
        requireStatusOtherThan(InitiativeStatus.CLOSED);
        close(at);
    }

    /** Only a closed initiative can be excluded, so that nothing goes on out of sight. */
    public void exclude(Exclusion reason) {
        if (status != InitiativeStatus.CLOSED) {
            throw new IllegalStateException("Close the initiative before excluding it");
        }
        exclusion = reason;
    }

    /** Why it does not count, or null if it does. */
    public @Nullable Exclusion exclusion() {
        return exclusion;
    }

    /** Changes the planned date of a milestone that is not yet approved, and returns the previous date. */
    public LocalDate replan(Phase replanned, LocalDate date) {
        requirePlannable(replanned);
        LocalDate before = milestone(replanned).planned();
        replace(milestone(replanned).replanned(date));
        return before;
    }

    /** Throws if this milestone's planned date can no longer be changed. */
    public void requirePlannable(Phase planned) {
        requireStatusOtherThan(InitiativeStatus.CLOSED, InitiativeStatus.OPERATING);
        if (milestone(planned).status().approved()) {
            throw new StateConflict("problem.milestone-decided", planned.number());
        }
    }

    /** Names an acting director up to and including that day. */
    public void nameActingDirector(UUID person, LocalDate until) {
        requireStatusOtherThan(InitiativeStatus.CLOSED);
        standIn = person;
        standInUntil = until;
    }

    public void endActingDirectorTerm() {
        standIn = null;
        standInUntil = null;
    }

    public void succeededBy(UUID successor) {
        requireStatusOtherThan(InitiativeStatus.CLOSED);
        endActingDirectorTerm();
        director = successor;
    }

    public Milestone milestone(Phase of) {
        return milestones.get(of.ordinal());
    }

    /** False before milestone 2 is approved, and while it is reopened. */
    public boolean hasApprovedStrategy() {
        return milestone(Phase.STRATEGY).status().approved();
    }

    /**
     * Whether the current phase is past its planned date and its milestone is not yet approved. An initiative on hold is
     * never late.
     */
    public boolean late(LocalDate today) {
        return late(status, phase == null ? null : milestone(phase), today);
    }

    public static boolean late(InitiativeStatus status, @Nullable Milestone running, LocalDate today) {
        return running != null
                && status != InitiativeStatus.CLOSED
                && status != InitiativeStatus.ON_HOLD
                && !running.status().approved()
                && running.planned().isBefore(today);
    }

    /** Whether it is or was operating, and so has operating years. */
    public boolean hasOperated() {
        return status == InitiativeStatus.OPERATING
                || statusBeforeHold == InitiativeStatus.OPERATING
                || (status == InitiativeStatus.CLOSED
                        && milestone(Phase.IMPLEMENTATION).status().approved());
    }

    public boolean isActive() {
        return status.isActive();
    }

    private void close(Instant at) {
        status = InitiativeStatus.CLOSED;
        statusBeforeHold = null;
        heldUntil = null;
        phase = null;
        closedAt = at;
    }

    private void requireActive() {
        requireStatusOtherThan(InitiativeStatus.CLOSED, InitiativeStatus.ON_HOLD);
    }

    private void requireStatusOtherThan(InitiativeStatus... refused) {
        if (List.of(refused).contains(status)) {
            throw new StateConflict("problem.initiative-is." + status);
        }
    }

    private void replace(Milestone milestone) {
        milestones.set(milestone.phase().ordinal(), milestone);
    }

    public UUID id() {
        return id;
    }

    public String reference() {
        return reference;
    }

    public String name() {
        return name;
    }

    public String economicActivity() {
        return economicActivity;
    }

    public String activityName() {
        return activityName;
    }

    public String territory() {
        return territory;
    }

    /** The permanent director, even while there is an acting director. */
    public UUID director() {
        return director;
    }

    /** The acting director until {@link #standInUntil}, or null if there is none. */
    public @Nullable UUID standIn() {
        return standIn;
    }

    public @Nullable LocalDate standInUntil() {
        return standInUntil;
    }

    /** The acting director if there is one, otherwise the director. */
    public UUID directing() {
        return standIn == null ? director : standIn;
    }

    /** The director and any acting director. A restriction on one applies to both. */
    public Set<UUID> directors() {
        return standIn == null ? Set.of(director) : Set.of(director, standIn);
    }

    /** The body that decides its milestones, or null if the community has none yet. */
    public @Nullable UUID body() {
        return body;
    }

    /** The nine-member advisory council, which reads its dossiers, or null if it has none. */
    public @Nullable UUID advisoryBody() {
        return advisoryBody;
    }

    /** Names the body that decides its milestones from the next submission on. */
    public void decidedBy(UUID decidingBody) {
        body = decidingBody;
    }

    /** Names the body that advises the initiative from now on. */
    public void advisedBy(UUID body) {
        advisoryBody = body;
    }

    public boolean demo() {
        return demo;
    }

    public Instant registeredAt() {
        return registeredAt;
    }

    public InitiativeStatus status() {
        return status;
    }

    public @Nullable LocalDate heldUntil() {
        return heldUntil;
    }

    public @Nullable Phase phase() {
        return phase;
    }

    public @Nullable LocalDate launchedOn() {
        return launchedOn;
    }

    public @Nullable Instant closedAt() {
        return closedAt;
    }

    public List<Milestone> milestones() {
        return List.copyOf(milestones);
    }
}
