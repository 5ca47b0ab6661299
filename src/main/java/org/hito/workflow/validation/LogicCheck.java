package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Task;
import org.hito.form.FormField;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.hito.workflow.validation.CustomVariables.Variable;

/** Checks a chamber's own logic: the answers that conditions read, business rule tasks and external tasks. */
final class LogicCheck {

    /** Hito's variables that a chamber's table may read. */
    private static final Map<String, Kind> TABLE_INPUTS = Map.of(
            "round", Kind.NUMBER,
            "quartersLeft", Kind.NUMBER,
            "checksMet", Kind.BOOLEAN,
            "mustMet", Kind.BOOLEAN,
            "flagged", Kind.BOOLEAN,
            "eligible", Kind.BOOLEAN,
            "councilApproved", Kind.BOOLEAN,
            "councilReturned", Kind.BOOLEAN,
            "resolution", Kind.TEXT,
            "gateOutcome", Kind.TEXT);

    private final Map<String, byte[]> shipped;
    private final Map<String, byte[]> all;
    private final Vocabulary vocabulary;
    private final List<ModelFault> faults;
    private final Set<String> usedTables = new HashSet<>();

    LogicCheck(Map<String, byte[]> shipped, Map<String, byte[]> all, Vocabulary vocabulary, List<ModelFault> faults) {
        this.shipped = shipped;
        this.all = all;
        this.vocabulary = vocabulary;
        this.faults = faults;
    }

    void check(String file, BpmnModelInstance model, CustomVariables own) {
        ModelFiles.withForms(model).forEach(it -> answers(file, it, own));
        model.getModelElementsByType(BusinessRuleTask.class).forEach(it -> ruleTask(file, it, own));
        new ExternalTaskCheck(file, own, TABLE_INPUTS.keySet(), faults).check(model);
        for (String name : own.names()) {
            if (own.named(name).stream().map(Variable::kind).distinct().count() > 1) {
                faults.add(ModelFault.error(file, "", "answer-types", name));
            }
            Set<String> forms = own.sources(name).stream()
                    .map(CustomVariables.Source::form)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (forms.size() > 1) {
                faults.add(ModelFault.error(file, "", "answer-ambiguous", name, String.join(", ", forms)));
            }
        }
    }

    /** Call after all processes have been checked. */
    void checkTablesAreUsed() {
        for (String file : all.keySet()) {
            if (file.endsWith(".dmn") && !shipped.containsKey(file)) {
                String name = file.substring(file.lastIndexOf('/'));
                if (all.keySet().stream().filter(it -> it.endsWith(name)).count() > 1) {
                    faults.add(ModelFault.error(file, "", "dmn-duplicate"));
                } else if (!usedTables.contains(name)) {
                    faults.add(ModelFault.error(file, "", "dmn-unused"));
                }
            }
        }
    }

    private void answers(String file, FlowNode task, CustomVariables own) {
        for (String key : keys(file, task, all)) {
            if (!own.isRead(key) || own.names().contains(key)) {
                continue;
            }
            if (own.isFree(key) && MemberStep.is(task)) {
                faults.add(ModelFault.error(file, task.getId(), "members-quantifier", key));
            } else if (own.isFree(key)) {
                faults.add(ModelFault.error(file, task.getId(), "answer-unreadable", key));
            } else if (!keys(file, task, shipped).contains(key)) {
                // Where the shipped model reads the name too, the condition works: it gets Hito's value.
                faults.add(
                        isReadByShippedModel(file, key)
                                ? ModelFault.warning(file, task.getId(), "answer-reserved", key)
                                : ModelFault.error(file, task.getId(), "answer-reserved", key));
            }
        }
    }

    private static List<String> keys(String file, FlowNode task, Map<String, byte[]> files) {
        return FormField.flatten(CustomVariables.fields(file, task, files)).stream()
                .map(FormField::key)
                .toList();
    }

    private boolean isReadByShippedModel(String file, String name) {
        byte[] content = shipped.get(file);
        return content != null
                && CustomVariables.namesInConditions(Bpmn.readModelFromStream(new ByteArrayInputStream(content)))
                        .contains(name);
    }

    private void ruleTask(String file, BusinessRuleTask task, CustomVariables own) {
        String decision = task.getCamundaDecisionRef();
        String delegate = task.getCamundaDelegateExpression();
        if (decision == null && delegate != null) {
            if (!vocabulary.expressions().contains(delegate)
                    || !delegate.endsWith("Delegate}")
                    || task.getCamundaResultVariable() != null) {
                reject(file, task, "delegate", delegate);
            }
            return;
        }
        String name = "/" + decision + ".dmn";
        usedTables.add(name);
        if (decision == null
                || delegate != null
                || all.keySet().stream().noneMatch(it -> it.endsWith(name) && !shipped.containsKey(it))) {
            reject(file, task, "rule-table", Objects.toString(decision, ""));
            return;
        }
        if (!Objects.toString(task.getCamundaDecisionRefBinding(), "deployment").matches("deployment|latest")) {
            reject(file, task, "rule-binding");
        }
        if (!Objects.toString(task.getCamundaMapDecisionResult(), "singleEntry").equals("singleEntry")
                || task.getLoopCharacteristics() != null) {
            reject(file, task, "rule-mapping");
        }
        String result = Objects.toString(task.getCamundaResultVariable(), "");
        if (!own.isFree(result)
                || !own.formsAsking(result).isEmpty()
                || own.readBy(task.getId()).contains(result)) {
            reject(file, task, "rule-result", result);
        } else {
            DmnTable.find(decision, all)
                    .ifPresent(table ->
                            IntStream.range(0, table.inputs().size()).forEach(it -> input(file, task, own, table, it)));
        }
    }

    private void input(String file, BusinessRuleTask task, CustomVariables own, DmnTable table, int index) {
        DmnTable.Column column = table.inputs().get(index);
        List<Variable> sources = own.named(column.name());
        Kind kind = sources.isEmpty()
                ? TABLE_INPUTS.get(column.name())
                : sources.get(0).kind();
        if (kind == null) {
            reject(file, task, "rule-input", column.name(), String.join(", ", new TreeSet<>(TABLE_INPUTS.keySet())));
        } else if (column.kind() != (kind == Kind.CHOICE ? Kind.TEXT : kind)) {
            reject(file, task, "rule-input-type", column.name(), typeOf(kind));
        } else if (kind == Kind.CHOICE) {
            List<String> options = sources.stream()
                    .flatMap(it -> it.values().stream())
                    .map(String::valueOf)
                    .distinct()
                    .toList();
            table.rules().stream()
                    .flatMap(it -> FeelCell.parse(it.inputs().get(index), kind).stream())
                    .flatMap(it -> it.constants().stream().map(String::valueOf))
                    .filter(it -> !options.contains(it))
                    .findFirst()
                    .ifPresent(it ->
                            reject(file, task, "rule-input-value", column.name(), it, String.join(", ", options)));
        }
    }

    private static String typeOf(Kind kind) {
        return switch (kind) {
            case BOOLEAN -> "boolean";
            case NUMBER -> "double";
            case DATE -> "date";
            case CHOICE, TEXT -> "string";
        };
    }

    private void reject(String file, Task task, String key, Object... arguments) {
        faults.add(ModelFault.error(file, Objects.toString(task.getId(), ""), key, arguments));
    }
}
