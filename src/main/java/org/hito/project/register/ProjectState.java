package org.hito.project.register;

import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.BudgetPart.Purpose;
import org.jspecify.annotations.Nullable;

/**
 * A project's status and the gate (stage review) that it has reached.
 *
 * @param gate the gate that it is approaching, or its last gate if it has ended
 * @param recycled whether a gate sent it back to this stage
 */
record ProjectState(
        ProjectPath path,
        Gate gate,
        ProjectStatus status,
        boolean recycled,
        @Nullable LocalDate heldUntil,
        @Nullable Instant endedAt) {

    static ProjectState beginning(ProjectPath path) {
        return new ProjectState(path, path.first(), ProjectStatus.ACTIVE, false, null, null);
    }

    void mustBeBefore(Gate expected) {
        mustBe(ProjectStatus.ACTIVE);
        if (gate != expected) {
            throw StateConflict.harmless("problem.project-moved");
        }
    }

    void mustBe(ProjectStatus expected) {
        if (status != expected) {
            throw new StateConflict("problem.project-is." + status);
        }
    }

    /** Returns the purpose of the money that passing the gate releases. */
    Purpose releasePurpose(boolean cycle) {
        return switch (gate) {
            case G0 -> Purpose.SCREENING;
            case G1 -> Purpose.FORMULATION;
            case G2 -> Purpose.EXECUTION;
            default -> cycle ? Purpose.EXECUTION : Purpose.CLOSING;
        };
    }

    ProjectState passed() {
        return new ProjectState(path, gate, status, false, heldUntil, endedAt);
    }

    ProjectState sentBack() {
        return new ProjectState(path, gate, status, true, heldUntil, endedAt);
    }

    ProjectState onFullPath() {
        return new ProjectState(ProjectPath.FULL, gate, status, recycled, heldUntil, endedAt);
    }

    ProjectState at(Gate next) {
        return new ProjectState(path, next, status, recycled, heldUntil, endedAt);
    }

    ProjectState held(@Nullable LocalDate until) {
        return new ProjectState(path, gate, ProjectStatus.HELD, recycled, until, endedAt);
    }

    ProjectState resumed() {
        mustBe(ProjectStatus.HELD);
        return new ProjectState(path, gate, ProjectStatus.ACTIVE, recycled, null, endedAt);
    }

    /** Puts the project on hold, without an end date, while its council has adjourned the vote; or ends that hold. */
    ProjectState adjourned(boolean held) {
        ProjectStatus next = held ? ProjectStatus.HELD : ProjectStatus.ACTIVE;
        return running() ? new ProjectState(path, gate, next, recycled, heldUntil, endedAt) : this;
    }

    ProjectState closed(Instant at) {
        return new ProjectState(path, gate, ProjectStatus.CLOSED, false, null, at);
    }

    ProjectState killed(Instant at) {
        return new ProjectState(path, gate, ProjectStatus.KILLED, recycled, null, at);
    }

    ProjectState reopened() {
        mustBe(ProjectStatus.KILLED);
        return new ProjectState(path, gate, ProjectStatus.ACTIVE, recycled, null, null);
    }

    boolean running() {
        return status == ProjectStatus.ACTIVE || status == ProjectStatus.HELD;
    }

    ProjectStage stage() {
        return status == ProjectStatus.CLOSED ? ProjectStage.CLOSED : gate.stage();
    }
}
