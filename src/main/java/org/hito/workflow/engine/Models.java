package org.hito.workflow.engine;

import java.util.Locale;
import java.util.Optional;

/** Deployed models as people read them. */
public interface Models {

    /** BPMN XML of the latest version with labels in the asked language; empty for an unknown process. */
    Optional<String> xml(String process, Locale locale);

    /** The same of one version, as it was deployed; empty if there never was one. */
    Optional<String> xml(String process, int version, Locale locale);

    /**
     * An element of a diagram, as far as it says what is done.
     *
     * @param name null where it has none
     * @param doneBy roles that have the task
     * @param leadsTo form of the task, or model that is called
     * @param after ids of the elements that come directly before
     */
    record Part(
            String id,
            @org.jspecify.annotations.Nullable String name,
            @org.jspecify.annotations.Nullable String doneBy,
            @org.jspecify.annotations.Nullable String leadsTo,
            java.util.List<String> after) {}

    /** What one version of a model says, in the language in which it was drawn; nothing if there never was one. */
    java.util.List<Part> outline(String process, int version);

    /** The label of an element in the newest version that has it, or else its id. */
    String label(String process, String elementId, Locale locale);

    /** What an element is called in the version of the process that an instance runs with. */
    String labelIn(String processDefinitionId, String elementId, Locale locale);

    /** Keys of all processes. */
    java.util.List<String> processes();

    /** What a process is called; its id where it has no name. */
    String name(String process, Locale locale);

    /** A step that people know: a task, a call, an event, without gateways and flows. */
    record Step(String id, String name, Kind kind, @org.jspecify.annotations.Nullable String calls) {}

    enum Kind {
        TASK,
        AUTOMATIC,
        CALL,
        EVENT;

        /** Whether people do something there. */
        public boolean human() {
            return this == TASK || this == CALL;
        }
    }

    /** The steps of the latest version, in the order of the diagram. */
    java.util.List<Step> steps(String process, Locale locale);

    /** The steps of one version. */
    java.util.List<Step> stepsOf(String processDefinitionId, Locale locale);

    /** The version number by which {@link #xml} finds a definition. */
    int version(String processDefinitionId);

    /** The id of the definition that a new instance would follow. */
    Optional<String> latestId(String process);

    /**
     * A step that people do next.
     *
     * @param when the answer of the gateway that leads there, or null where there is no question
     */
    record Next(String name, @org.jspecify.annotations.Nullable String when) {}

    /** The tasks and calls that come next after an element, past gateways and automatic steps; none at the end. */
    java.util.List<Next> following(String processDefinitionId, String elementId, Locale locale);

    /** The ends that answers lead to from an element without anybody doing anything more. */
    java.util.List<Next> ends(String processDefinitionId, String elementId, Locale locale);

    /**
     * Ids of the tasks from an element to the end, itself included, if every question is answered as it usually is.
     *
     * @param elementId of an element, or null for the beginning
     */
    java.util.List<String> ordinaryWay(String processDefinitionId, @org.jspecify.annotations.Nullable String elementId);

    /** Ids of the flows on which a token went. */
    java.util.List<String> flowsWalked(Processes.ProcessNode node);

    /** What the documentation of an element tells the person doing it; empty text where there is none. */
    String documentation(String processDefinitionId, String elementId, Locale locale);
}
