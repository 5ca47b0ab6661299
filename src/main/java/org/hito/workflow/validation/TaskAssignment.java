package org.hito.workflow.validation;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.jspecify.annotations.Nullable;

/**
 * A user task's attributes in the model: its form, who does it, and by when. An absent attribute is an empty string.
 *
 * @param groups roles, and keys of the chamber's own groups
 * @param person a username; it takes precedence over the groups
 * @param differentFrom the ids of the tasks whose people may not do this one
 */
public record TaskAssignment(
        String form, List<String> groups, String person, String dueDate, List<String> differentFrom) {

    public static final int MAX_WORKING_DAYS = 365;

    /** The role names that Hito defines. No group may have one as its key. */
    public static final Set<String> ROLES = Set.of(
            "director",
            "professional",
            "secretary",
            "chair",
            "group",
            "owner",
            "seat",
            "adviser",
            RequestModel.REQUESTER);

    private static final Set<String> EXTENSIBLE = Set.of(
            "initiative-lifecycle",
            "phase-mobilisation",
            "phase-strategy",
            "phase-structuring",
            "phase-implementation",
            "founding",
            "operating-year",
            "project-gating",
            "project-stage",
            "project-gate");

    /** The other standard processes. Hito's rules set their steps, holders and dates. */
    private static final Set<String> FIXED = Set.of(
            "advisory-opinion",
            "agreed-task",
            "audit-finding",
            "coming-end",
            "commitment-check",
            "condition-follow-up",
            "council-approval",
            "council-session",
            "encounter",
            "firm-call",
            "firm-enrolment",
            "project-short-stage",
            "indicator-measurement",
            "milestone-reopening",
            "page-approval",
            RequestModel.VOTE);

    /** The keys of all standard processes. */
    public static final Set<String> STANDARD =
            Stream.concat(EXTENSIBLE.stream(), FIXED.stream()).collect(Collectors.toUnmodifiableSet());

    private static final Pattern DAYS = Pattern.compile("P(\\d{1,3})D");

    public static TaskAssignment of(UserTask task) {
        return of(name -> task.getAttributeValueNs(BpmnModelConstants.CAMUNDA_NS, name))
                .differentFrom(ExtensionProperties.value(task, ExtensionProperties.DIFFERENT_FROM)
                        .orElse(""))
                .withInitiator(RequestModel.initiator(task.getModelInstance()));
    }

    /** @param attributes returns an attribute of Camunda's namespace by its name */
    public static TaskAssignment of(Function<String, @Nullable String> attributes) {
        UnaryOperator<String> text =
                name -> Objects.toString(attributes.apply(name), "").strip();
        return new TaskAssignment(
                text.apply("formRef"),
                split(text.apply("candidateGroups")),
                text.apply("assignee"),
                text.apply("dueDate"),
                List.of());
    }

    /** Camunda's way to give a task to the requester is an assignee such as {@code ${starter}}, which the start event names. */
    public TaskAssignment withInitiator(String variable) {
        return isVariable(person, variable)
                ? new TaskAssignment(form, List.of(RequestModel.REQUESTER), "", dueDate, differentFrom)
                : this;
    }

    static boolean isVariable(String expression, String variable) {
        return !variable.isEmpty() && expression.matches("[$#]\\{\\s*" + Pattern.quote(variable) + "\\s*}");
    }

    /** @param ids separated by commas or spaces */
    public TaskAssignment differentFrom(String ids) {
        return new TaskAssignment(form, groups, person, dueDate, split(ids.replaceAll("[\\s;]+", ",")));
    }

    static List<String> split(String names) {
        return Arrays.stream(names.split(","))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether a chamber may add steps to this process, and give steps to its own groups and people. */
    public static boolean isExtensible(String process) {
        return !FIXED.contains(process);
    }

    /** Whether the process is the chamber's own: a request, or a process that another one calls. */
    public static boolean isOwn(String process) {
        return !STANDARD.contains(process);
    }

    /** The roles that a person can have in an {@linkplain #isExtensible extensible} process. */
    public static List<String> rolesIn(String process) {
        if (isOwn(process)) {
            return List.of("director", "professional", "secretary", "chair", RequestModel.REQUESTER);
        }
        return process.startsWith("project-")
                ? List.of("director", "professional", "secretary", "chair", "group")
                : List.of("director", "professional", "secretary", "chair");
    }

    /** The named person, or else the groups. */
    public List<String> candidates() {
        return person.isEmpty() ? groups : List.of(person);
    }

    public boolean isForRequester() {
        return person.isEmpty() && groups.contains(RequestModel.REQUESTER);
    }

    public boolean includesDirector() {
        return person.isEmpty() && groups.contains("director");
    }

    /** Whether the form is chosen at run time, as it is for a step that is done again. */
    public boolean hasDynamicForm() {
        return form.startsWith("${");
    }

    /** Null if the due date is absent or invalid. */
    public @Nullable Integer workingDays() {
        Matcher days = DAYS.matcher(dueDate);
        int number = days.matches() ? Integer.parseInt(days.group(1)) : 0;
        return number >= 1 && number <= MAX_WORKING_DAYS ? number : null;
    }
}
