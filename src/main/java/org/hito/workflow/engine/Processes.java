package org.hito.workflow.engine;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facade through which use cases call the process engine. Everything runs in the caller's transaction. A process is
 * identified by its business key, which is the id of its aggregate.
 */
public interface Processes {

    /** Starts the latest version of a process. */
    void start(String process, String businessKey, Map<String, Object> facts);

    /** Starts the latest version of a process at one of its elements, skipping steps that happened elsewhere. */
    void startAt(String element, String process, String businessKey, Map<String, Object> facts);

    /** Sends a BPMN message to the process with this business key. Returns false if nothing is waiting for it. */
    boolean sendMessage(String message, String process, String businessKey, Map<String, Object> facts);

    /** Ends the root instances with these business keys and deletes their tasks. A called instance ends only with its caller. */
    void end(String process, Collection<String> businessKeys);

    /**
     * Cancels a called process, and opens the user task with this form again in the nearest calling process that has one. Every
     * instance stays in its model. Returns false, and changes nothing, if no caller has such a task.
     */
    boolean returnToTask(String form, String calledProcess, String businessKey);

    /** Cancels what waits at one element of a process instance, and continues before another. */
    void moveToken(String instance, String from, String to);

    /** The id of the definition that the running instance with this business key follows. */
    Optional<String> runningDefinition(String process, String businessKey);

    /** Completes a user task; {@link org.hito.platform.problem.StateConflict} if it is gone. */
    void completeTask(String task, Map<String, Object> facts);

    /** Completes an external task, or leaves it through the boundary event that catches the error code. */
    void finishExternalTask(
            String task, String workerId, @Nullable String errorCode, Map<String, @Nullable Object> results);

    /** Suspends all instances below the root of that key, never the root itself. */
    void suspendBelow(String rootProcess, String businessKey);

    /** Activates what {@link #suspendBelow} has suspended. */
    void activateBelow(String rootProcess, String businessKey);

    /** Suspends the root of that key and all instances below it. */
    void suspendAll(String rootProcess, String businessKey);

    /** Activates what {@link #suspendAll} has suspended. */
    void activateAll(String rootProcess, String businessKey);

    /** Changes the due date of the open timer at an element. Does nothing if there is none. */
    void moveTimer(String process, String businessKey, String elementId, Instant due);

    /** All processes that ever ran for a key and everything that they called, newest root last. */
    List<ProcessNode> tree(String rootProcess, String businessKey);

    /**
     * A process instance in its tree.
     *
     * @param state ACTIVE, SUSPENDED, COMPLETED or CANCELLED
     * @param activeElements the ids of the elements that hold a token now
     * @param finishedElements the ids of the elements that were left
     * @param visits when each element was reached and left
     * @param runs each time that an element was reached, in order
     */
    record ProcessNode(
            String id,
            String definition,
            String definitionId,
            int version,
            @Nullable String businessKey,
            String state,
            @Nullable String callElement,
            List<String> activeElements,
            List<String> finishedElements,
            Map<String, Visits> visits,
            List<StepRun> runs,
            List<ProcessNode> children) {

        /** Every element that was reached, in order and with repetitions. */
        public List<String> order() {
            return runs.stream().map(StepRun::element).toList();
        }

        /** This instance and all that it called, directly or not. */
        public Stream<ProcessNode> withDescendants() {
            return Stream.concat(Stream.of(this), children.stream().flatMap(ProcessNode::withDescendants));
        }

        /**
         * Whether a token moved from one element to the next. The engine does not record flows, so a backward flow counts as
         * taken only if its target was entered again after its source was left.
         */
        public boolean went(String from, String to) {
            Visits source = visits.get(from);
            Visits target = visits.get(to);
            return source != null
                    && target != null
                    && source.firstLeft() != null
                    && !target.lastEntered().isBefore(source.firstLeft());
        }

        /**
         * Whether an exclusive gateway chose the path to this element, that is, whether it was the next of the gateway's
         * targets to be entered.
         */
        public boolean chose(String gateway, Collection<String> ways, String element) {
            boolean passed = false;
            for (String entered : order()) {
                if (passed && ways.contains(entered)) {
                    if (entered.equals(element)) {
                        return true;
                    }
                    passed = false;
                }
                passed |= entered.equals(gateway);
            }
            return false;
        }
    }

    /**
     * One stay of a token at an element.
     *
     * @param left null while the token is there
     * @param called the id of the process instance that it called, or null
     */
    record StepRun(
            String element,
            Instant reached,
            @Nullable Instant left,
            boolean cancelled,
            @Nullable String called) {}

    /** @param firstLeft null if the element has never been left */
    record Visits(Instant lastEntered, @Nullable Instant firstLeft) {

        Visits and(Visits later) {
            return new Visits(later.lastEntered, firstLeft == null ? later.firstLeft : firstLeft);
        }
    }

    /** Returns the process instance with this business key, used to show a task's position in its process. */
    Optional<ProcessNode> node(String process, String businessKey);
}
