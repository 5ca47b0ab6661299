package org.hito.workflow.engine;

import java.util.Locale;
import java.util.Optional;

/** Reads deployed BPMN models for display: diagrams, labels and steps. */
public interface Models {

    /** Returns the BPMN XML of the latest version with labels in the given language; empty for an unknown process. */
    Optional<String> xml(String process, Locale locale);

    /** Returns the BPMN XML of one deployed version; empty if it does not exist. */
    Optional<String> xml(String process, int version, Locale locale);

    /**
     * An element of a diagram, without its layout.
     *
     * @param name null if it has none
     * @param doneBy the roles that the task is assigned to
     * @param leadsTo the task's form, or the called model
     * @param after the ids of the directly preceding elements
     */
    record Part(
            String id,
            @org.jspecify.annotations.Nullable String name,
            @org.jspecify.annotations.Nullable String doneBy,
            @org.jspecify.annotations.Nullable String leadsTo,
            java.util.List<String> after) {}

    /** Returns the elements of one version of a model, untranslated; empty if the version does not exist. */
    java.util.List<Part> outline(String process, int version);

    /** The label of an element in the newest version that has it, or else its id. */
    String label(String process, String elementId, Locale locale);

    /** Returns an element's label in one version of a process. */
    String labelIn(String processDefinitionId, String elementId, Locale locale);

    /** Keys of all processes. */
    java.util.List<String> processes();

    /** Returns a process's name, or its id if it has none. */
    String name(String process, Locale locale);

    /** A step that is shown to users: a task, call or event, but no gateway or flow. */
    record Step(
            String id,
            String name,
            Kind kind,
            @org.jspecify.annotations.Nullable String calls) {}

    enum Kind {
        TASK,
        AUTOMATIC,
        CALL,
        EVENT;

        /** Whether the step involves work by people. */
        public boolean human() {
            return this == TASK || this == CALL;
        }
    }

    /** The steps of the latest version, in the order of the diagram. */
    java.util.List<Step> steps(String process, Locale locale);

    /** The steps of one version. */
    java.util.List<Step> stepsOf(String processDefinitionId, Locale locale);

    /**
     * A business rule task.
     *
     * @param table the key and version of its decision table, as audit entries name them: {@code phase-readiness:3}
     */
    record RuleTask(String id, String name, String table) {}

    /** The business rule tasks of one version, each with the decision table that was deployed with it. */
    java.util.List<RuleTask> ruleTasks(String processDefinitionId, Locale locale);

    /** The id of one deployed version; empty if it does not exist. */
    Optional<String> definitionId(String process, int version);

    /** The version number by which {@link #xml} finds a definition. */
    int version(String processDefinitionId);

    boolean hasElement(String processDefinitionId, String elementId);

    boolean hasFlow(String processDefinitionId, String flowId);

    /** The id of the definition that a new instance would follow. */
    Optional<String> latestId(String process);

    /**
     * A step that users do next.
     *
     * @param when the gateway's answer that leads there, or null if there is no gateway
     */
    record Next(
            String name, @org.jspecify.annotations.Nullable String when) {}

    /** The tasks and calls that come next after an element, past gateways and automatic steps; none at the end. */
    java.util.List<Next> following(String processDefinitionId, String elementId, Locale locale);

    /** Returns the end events that gateway answers lead to from an element without further user tasks. */
    java.util.List<Next> ends(String processDefinitionId, String elementId, Locale locale);

    /**
     * Returns the ids of the tasks from an element (inclusive) to the end, taking the usual path at each gateway.
     *
     * @param elementId an element's id, or null for the start
     */
    java.util.List<String> defaultPath(String processDefinitionId, @org.jspecify.annotations.Nullable String elementId);

    /** What a person decided at a step, each time that it was completed: the label of the path that its gateway then chose. Empty without such a gateway. */
    java.util.List<String> choices(Processes.ProcessNode node, String elementId, Locale locale);

    /** Returns the ids of the sequence flows that were taken. */
    java.util.List<String> flowsWalked(Processes.ProcessNode node);

    /** Returns an element's documentation as instructions for the user, or an empty string. */
    String documentation(String processDefinitionId, String elementId, Locale locale);
}
