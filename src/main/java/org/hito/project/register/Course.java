package org.hito.project.register;

import java.time.Instant;
import java.time.LocalDate;
import org.hito.platform.StateConflict;
import org.hito.project.register.BudgetPart.Purpose;
import org.jspecify.annotations.Nullable;

/**
 * A project's current gate and status.
 *
 * @param gate the gate that it is approaching, or its last gate if it has ended
 * @param recycled whether a gate sent it back to this stage
 */
record Course(
        Gate gate, ProjectStatus status, boolean recycled, @Nullable LocalDate heldUntil, @Nullable Instant endedAt) {

    static final Course BEGINNING = new Course(Gate.G0, ProjectStatus.ACTIVE, false, null, null);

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
    Purpose pays(boolean cycle) {
        return switch (gate) {
            case G0 -> Purpose.SCREENING;
            case G1 -> Purpose.FORMULATION;
            case G2 -> Purpose.EXECUTION;
            default -> cycle ? Purpose.EXECUTION : Purpose.CLOSING;
        };
    }

    Course passed() {
        return new Course(gate, status, false, heldUntil, endedAt);
    }

    Course sentBack() {
        return new Course(gate, status, true, heldUntil, endedAt);
    }

    Course at(Gate next) {
        return new Course(next, status, recycled, heldUntil, endedAt);
    }

    Course held(@Nullable LocalDate until) {
        return new Course(gate, ProjectStatus.HELD, recycled, until, endedAt);
    }

    Course resumed() {
        mustBe(ProjectStatus.HELD);
        return new Course(gate, ProjectStatus.ACTIVE, recycled, null, endedAt);
    }

    /** Puts the project on hold, without an end date, while its council has adjourned the vote; or ends that hold. */
    Course adjourned(boolean held) {
        ProjectStatus next = held ? ProjectStatus.HELD : ProjectStatus.ACTIVE;
        return running() ? new Course(gate, next, recycled, heldUntil, endedAt) : this;
    }

    Course closed(Instant at) {
        return new Course(gate, ProjectStatus.CLOSED, false, null, at);
    }

    Course killed(Instant at) {
        return new Course(gate, ProjectStatus.KILLED, recycled, null, at);
    }

    Course reopened() {
        mustBe(ProjectStatus.KILLED);
        return new Course(gate, ProjectStatus.ACTIVE, recycled, null, null);
    }

    boolean running() {
        return status == ProjectStatus.ACTIVE || status == ProjectStatus.HELD;
    }

    ProjectStage stage() {
        return status == ProjectStatus.CLOSED ? ProjectStage.CLOSED : gate.stage();
    }
}
