package org.hito.workflow.task.answer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.ListIds;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.TaskScopes;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stored answers of one submission of a task's form.
 *
 * @param partOf see {@link TaskScopes#partOf}
 * @param element the id of the task's BPMN element, in kebab case
 * @param perMember whether each member of a group answers this form
 * @param deployment the Camunda deployment that holds this version of the form's schema
 */
public record FormEntry(
        UUID id,
        String task,
        String process,
        String partOf,
        String element,
        String form,
        String deployment,
        int formVersion,
        String businessKey,
        @Nullable UUID initiative,
        ObjectNode data,
        UUID author,
        Instant at,
        boolean perMember,
        ListIds rowIds) {

    /** The answers with an id in each row. */
    public ObjectNode withRowIds() {
        return rowIds.identify(data);
    }

    /**
     * Groups entries into the versions of each step's answers, in the order in which the steps were first done. The answers of
     * each member of a group are a step of their own, and so are those about each record, such as each founding.
     *
     * @param entries oldest first
     */
    public static List<List<FormEntry>> versions(List<FormEntry> entries) {
        Map<String, Map<Object, List<FormEntry>>> byForm = new LinkedHashMap<>();
        entries.forEach(it -> byForm.computeIfAbsent(it.form, form -> new LinkedHashMap<>())
                .computeIfAbsent(List.of(it.businessKey, it.perMember ? it.author : ""), key -> new ArrayList<>())
                .add(it));
        return byForm.values().stream().flatMap(it -> it.values().stream()).toList();
    }

    /** The last of each step's {@link #versions}. */
    public static List<FormEntry> latest(List<FormEntry> entries) {
        return versions(entries).stream().map(it -> it.getLast()).toList();
    }

    FormEntry with(ObjectNode answers) {
        return new FormEntry(
                id,
                task,
                process,
                partOf,
                element,
                form,
                deployment,
                formVersion,
                businessKey,
                initiative,
                answers,
                author,
                at,
                perMember,
                rowIds);
    }

    /** Whether it came with an imported initiative, and not from a task. */
    public boolean isImported() {
        return process.equals(FormEntries.BROUGHT);
    }

    /** Whether the chamber has added this step. */
    public boolean isOwnStep() {
        return !ShippedModels.hasForm(form);
    }

    /** Every string in the answers, including the ids of attached documents. */
    public List<String> strings() {
        return strings(data);
    }

    public static List<String> strings(JsonNode node) {
        return node.isString()
                ? List.of(node.stringValue())
                : node.valueStream().flatMap(it -> strings(it).stream()).toList();
    }
}
