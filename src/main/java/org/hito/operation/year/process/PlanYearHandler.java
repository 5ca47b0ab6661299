package org.hito.operation.year.process;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.form.FieldError;
import org.hito.operation.plan.ActionDependencies;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.lifecycle.YearLifecycle;
import org.hito.operation.year.planning.PlanDraft;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the annual plan with its draft, and checks that the actions' dependencies are feasible. */
@Component
class PlanYearHandler implements FormHandler<PlanYearForm> {

    private static final String WAITS_FOR = "actions[%d].waitsFor";

    private final OperatingYearRepository operatingYearRepository;
    private final PlanDraft draft;
    private final YearLifecycle lifecycle;
    private final JsonMapper json;

    PlanYearHandler(
            OperatingYearRepository operatingYearRepository,
            PlanDraft draft,
            YearLifecycle lifecycle,
            JsonMapper json) {
        this.operatingYearRepository = operatingYearRepository;
        this.draft = draft;
        this.lifecycle = lifecycle;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        OperatingYear operatingYear = operatingYearRepository.get(UUID.fromString(task.businessKey()));
        PlanDraft.Proposal proposal = draft.of(operatingYear.id());
        List<YearAction> begun = proposal.actions();
        if (begun.isEmpty()) {
            return FormPrefill.NONE;
        }
        ObjectNode data = json.createObjectNode();
        if (operatingYear.goal() != null) {
            data.put("goal", operatingYear.goal());
        }
        ArrayNode rows = data.putArray("actions");
        begun.forEach(it -> {
            ObjectNode row = rows.addObject()
                    .put("axis", it.axis().name())
                    .put("name", it.name())
                    .put("deliverable", it.deliverable())
                    .put("owner", it.owner())
                    .put("start", it.start().toString())
                    .put("end", it.end().toString())
                    .put("waits", it.waits())
                    .put("waitsFor", numbers(begun, it));
            if (proposal.withoutAxis().contains(it.id())) {
                row.remove("axis");
            }
            if (it.money() != null) {
                row.put("money", it.money());
            }
            if (it.indicator() != null) {
                row.put("indicator", it.indicator());
            }
            if (it.baseline() != null) {
                row.put("baseline", it.baseline());
            }
        });
        return FormPrefill.of(data);
    }

    /** The stored plan is a better start, because it has the dependencies between its actions. */
    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        JsonNode rows = answers.data().path("actions");
        for (int i = 0; i < rows.size(); i++) {
            JsonNode start = rows.get(i).get("start");
            JsonNode end = rows.get(i).get("end");
            if (start != null && end != null) {
                LocalDate first = LocalDate.parse(start.asString());
                if (LocalDate.parse(end.asString()).isBefore(first)) {
                    errors.add(FieldError.notBefore("actions[%d].end".formatted(i), first));
                }
            }
        }
        errors.addAll(dependencyErrors(rows));
        return errors;
    }

    /** Rejects a dependency on a missing action, a cycle, or a predecessor that ends too late. */
    static List<FieldError> dependencyErrors(JsonNode rows) {
        List<FieldError> errors = new ArrayList<>();
        List<Set<Integer>> awaited = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Set<Integer> before = new TreeSet<>(
                    PlanYearForm.places(rows.get(i).path("waitsFor").asString("")));
            if (before.stream().anyMatch(it -> it >= rows.size())) {
                errors.add(
                        new FieldError(WAITS_FOR.formatted(i), "max", Map.of("kind", "action", "limit", rows.size())));
            }
            if (i > 0 && rows.get(i).path("waits").asBoolean(false)) {
                before.add(i - 1);
            }
            before.remove(i);
            awaited.add(before);
        }
        if (errors.isEmpty()) {
            new ActionDependencies(awaited)
                    .firstBlockedByCycle()
                    .ifPresentOrElse(
                            it -> errors.add(
                                    new FieldError(WAITS_FOR.formatted(it), "option", Map.of("kind", "circle"))),
                            () -> errors.addAll(tooEarly(rows, awaited)));
        }
        return errors;
    }

    private static List<FieldError> tooEarly(JsonNode rows, List<Set<Integer>> awaited) {
        List<FieldError> errors = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            LocalDate start = day(rows.get(i), "start");
            JsonNode last = awaited.get(i).stream()
                    .map(rows::get)
                    .filter(it -> day(it, "end") != null)
                    .max(Comparator.comparing(it -> Objects.requireNonNull(day(it, "end"))))
                    .orElse(null);
            LocalDate free = last == null ? null : day(last, "end");
            if (last != null && start != null && free != null && !start.isAfter(free)) {
                errors.add(new FieldError(
                        "actions[%d].start".formatted(i),
                        "min",
                        Map.of(
                                "kind",
                                "awaited",
                                "limit",
                                free.plusDays(1).toString(),
                                "actual",
                                last.path("name").asString(""))));
            }
        }
        return errors;
    }

    private static @Nullable LocalDate day(JsonNode row, String key) {
        JsonNode day = row.get(key);
        return day == null || !day.isString() ? null : LocalDate.parse(day.asString());
    }

    private static String numbers(List<YearAction> plan, YearAction action) {
        return IntStream.range(0, plan.size())
                .filter(it -> action.waitsFor().contains(plan.get(it).id()))
                .mapToObj(it -> String.valueOf(it + 1))
                .collect(Collectors.joining(", "));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, PlanYearForm form) {
        lifecycle.plan(UUID.fromString(task.businessKey()), form.goal(), form.planned());
        return Map.of();
    }
}
