package org.hito.project.work.process;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FieldError;
import org.hito.form.ListIds;
import org.hito.form.RowIds;
import org.hito.organisation.listing.ListedParticipants;
import org.hito.project.register.Budget;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.project.register.process.CriteriaAnswers;
import org.hito.project.register.process.ProjectKey;
import org.hito.project.work.WorkOnProject;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Handles the formulation task, which sets the project's deliverables and budget. */
@Component
class FormulateProjectHandler implements FormHandler<FormulateProjectForm> {

    private final Projects projects;
    private final WorkOnProject work;
    private final JsonMapper json;
    private final ListedParticipants participants;
    private final FormEntries entries;
    private final FormulationSeeds seeds;

    FormulateProjectHandler(
            Projects projects,
            WorkOnProject work,
            JsonMapper json,
            ListedParticipants participants,
            FormEntries entries,
            FormulationSeeds seeds) {
        this.projects = projects;
        this.work = work;
        this.json = json;
        this.participants = participants;
        this.entries = entries;
        this.seeds = seeds;
    }

    /** Prefills only the unreleased budget parts, because released ones cannot change. */
    @Override
    public FormPrefill prefill(TaskFacts task) {
        Project project = projects.get(ProjectKey.of(task));
        Budget budget = project.budget();
        ObjectNode data =
                entries.newestSubmitted(task.businessKey(), task.form()).isEmpty()
                        ? seeds.of(project)
                        : json.createObjectNode();
        ArrayNode rows = data.putArray("executionParts");
        budget.parts().stream()
                .filter(it -> it.purpose() == Purpose.EXECUTION && !it.released())
                .forEach(it -> {
                    ObjectNode row = rows.addObject().put("amount", plain(it.amount()));
                    if (it.label() != null) {
                        row.put("part", it.label());
                    }
                });
        data.put("closingAmount", plain(budget.of(Purpose.CLOSING)));
        return FormPrefill.of(data);
    }

    private static BigDecimal plain(BigDecimal amount) {
        return amount.setScale(0, RoundingMode.HALF_UP);
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        if (answers.rows("executionParts").isEmpty() && !isExecutionFunded(task)) {
            errors.add(new FieldError("executionParts", "required", Map.of("kind", "list")));
        }
        List<Answers> rows = answers.rows("deliverables");
        for (int i = 0; i < rows.size(); i++) {
            Answers row = rows.get(i);
            String field = "deliverables[%d].dueOn".formatted(i);
            row.day("startsOn")
                    .ifPresent(first -> row.day("dueOn")
                            .filter(it -> it.isBefore(first))
                            .ifPresent(it -> errors.add(FieldError.notBefore(field, first))));
        }
        return errors;
    }

    /** A project that was sent back from its execution may need no more money. */
    private boolean isExecutionFunded(TaskFacts task) {
        return projects.get(ProjectKey.of(task)).budget().parts().stream()
                .anyMatch(it -> it.purpose() == Purpose.EXECUTION && it.released());
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, FormulateProjectForm form) {
        return submitted(task, form, ListIds.NONE);
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, FormulateProjectForm form, ListIds rowIds) {
        UUID project = ProjectKey.of(task);
        work.storeAnswers(
                project,
                CriteriaAnswers.of(
                        form,
                        "objective",
                        "deliverables",
                        "executionParts",
                        "closingAmount",
                        "contributions",
                        "partners",
                        "risks",
                        "evidence"));
        participants.apply(
                task,
                form,
                rowIds,
                rows -> work.formulate(project, form.formulation(), formerNames(task, form, rowIds)));
        return Map.of();
    }

    /** What each deliverable's row was called in the previous formulation, by its new name. */
    private Map<String, String> formerNames(TaskFacts task, FormulateProjectForm form, ListIds rowIds) {
        Map<String, String> byId = new HashMap<>();
        entries.newestSubmitted(task.businessKey(), task.form())
                .ifPresent(previous -> previous.withRowIds()
                        .path("deliverables")
                        .forEach(row ->
                                byId.put(RowIds.of(row), row.path("deliverable").asString())));
        return rowIds.applyTo(json.valueToTree(form))
                .path("deliverables")
                .valueStream()
                .filter(row -> byId.containsKey(RowIds.of(row)))
                .collect(Collectors.toMap(
                        row -> row.path("deliverable").asString(),
                        row -> byId.get(RowIds.of(row)),
                        (first, _) -> first));
    }
}
