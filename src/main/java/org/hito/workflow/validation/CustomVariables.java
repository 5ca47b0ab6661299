package org.hito.workflow.validation;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ConditionExpression;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.UnsupportedFormSchemaException;

/**
 * The variables that a chamber's customisation adds to one BPMN process: the form answers that the process reads, and
 * the results of the chamber's decision tables and external tasks.
 */
public final class CustomVariables {

    public enum Kind {
        BOOLEAN,
        CHOICE,
        NUMBER,
        DATE,
        TEXT
    }

    /**
     * At run time, a value is a Boolean, a Long, a Double or a String. A date is a String such as {@code 2027-03-31}.
     *
     * @param values all possible values other than null; empty if any value of the kind is possible
     */
    public record Variable(String name, Kind kind, List<Object> values, boolean nullable) {}

    /** A business rule task that evaluates one of the chamber's own tables. */
    public record RuleTask(String id, String decision, Map<String, Kind> inputs, Variable result) {}

    /**
     * A form of another process that gives an answer.
     *
     * @param ofInitiative whether the form is answered for the initiative, whatever the reading process is about
     */
    public record Source(String form, boolean ofInitiative) {}

    /** The form of a {@link MemberStep}, with the answers that one {@link MemberCondition} reads. */
    public record MemberAnswers(String form, List<Variable> answers) {}

    private static final String REWORKED_FORM = "${stepForm}";
    static final Pattern NAME = Pattern.compile("[A-Za-z]\\w{0,99}");
    private static final Pattern WORD = Pattern.compile("[A-Za-z]\\w*");
    private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");

    /** Variables that no released condition mentions, names of the engine, and keywords of JUEL and FEEL. */
    private static final Pattern BUILT_IN = Pattern.compile(
            "initiativeId|gate|seats?|\\w*Delegate|loopCounter|nrOf\\w*Instances|execution|task|externalTask|caseExecution"
                    + "|authenticatedUserId|cellInput|true|false|null|and|or|not|eq|ne|lt|gt|le|ge|div|mod|empty|instanceof"
                    + "|if|then|else|for|in|return|some|every|satisfies|between|instance|of|function");

    private static final Set<String> RELEASED = releasedNames();

    private final Set<String> hitoVariables;
    private final Set<String> read;
    private final Set<String> unread = new HashSet<>();
    private final Map<String, RuleTask> ruleTasks = new LinkedHashMap<>();
    private final Map<String, ExternalStep> externalSteps = new LinkedHashMap<>();
    private final Map<String, Kind> expectedKinds = new HashMap<>();
    private final Map<String, List<Variable>> byElement = new LinkedHashMap<>();
    private final Map<String, List<Variable>> byForm = new LinkedHashMap<>();

    private final Map<String, MemberAnswers> byMemberCondition = new LinkedHashMap<>();
    private final Map<String, Set<Source>> sources = new LinkedHashMap<>();

    private CustomVariables(BpmnModelInstance model, Set<String> hitoVariables) {
        this.hitoVariables = new HashSet<>(hitoVariables);
        RequestModel.of(model)
                .ifPresent(it -> this.hitoVariables.addAll(List.of(RequestModel.APPROVED, RequestModel.RETURNED)));
        this.read = new HashSet<>(namesInConditions(model));
    }

    /**
     * Missing and invalid forms and tables contribute nothing; other checks report them.
     *
     * @param hitoVariables names that Hito uses, besides the variables and beans of the released models
     */
    public static CustomVariables of(
            String file, BpmnModelInstance model, Map<String, byte[]> allFiles, Set<String> hitoVariables) {
        CustomVariables own = new CustomVariables(model, hitoVariables);
        model.getModelElementsByType(BusinessRuleTask.class).forEach(it -> own.addResult(it, allFiles));
        model.getModelElementsByType(ServiceTask.class).stream()
                .filter(ExternalStep::isExternal)
                .forEach(it -> own.externalSteps.put(it.getId(), ExternalStep.of(it)));
        own.externalSteps.values().forEach(it -> own.read.addAll(it.reads()));
        for (FlowNode task : ModelFiles.withForms(model)) {
            // A task for several people, such as a ballot, has no single answer.
            if (!(task instanceof UserTask step && step.getLoopCharacteristics() != null)) {
                own.addAnswers(task, fields(file, task, allFiles));
            }
        }
        own.addMemberConditions(file, model, allFiles);
        own.addOtherAnswers(file, model, allFiles);
        List<Variable> carriedOver = own.all();
        model.getModelElementsByType(UserTask.class).stream()
                .filter(it -> REWORKED_FORM.equals(it.getCamundaFormRef()))
                .forEach(it -> own.byElement.put(it.getId(), carriedOver));
        own.addWorkerResults(model);
        return own;
    }

    /** What is available after the element. After the rework task that is everything but workers' results, because answers outlive their round. */
    public List<Variable> setBy(String elementId) {
        return byElement.getOrDefault(elementId, List.of());
    }

    /** The inputs of a business rule task or an external task, including Hito's variables. */
    public Set<String> readBy(String elementId) {
        if (externalSteps.containsKey(elementId)) {
            return externalStep(elementId).reads();
        }
        RuleTask task = ruleTasks.get(elementId);
        return task == null ? Set.of() : task.inputs().keySet();
    }

    public List<Variable> all() {
        return byElement.values().stream().flatMap(List::stream).distinct().toList();
    }

    public Set<String> names() {
        return all().stream().map(Variable::name).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The answers that the process reads, by form id. */
    public Map<String, List<Variable>> answers() {
        Map<String, List<Variable>> all = new HashMap<>(byForm);
        byMemberCondition.values().forEach(it -> all.merge(it.form(), it.answers(), CustomVariables::union));
        return all;
    }

    /** Empty unless the variable represents a valid {@link MemberCondition}. */
    public Optional<MemberAnswers> memberAnswers(String name) {
        return Optional.ofNullable(byMemberCondition.get(name));
    }

    /** The forms of other processes that give this answer. The check accepts only one. */
    public Set<Source> sources(String name) {
        return sources.getOrDefault(name, Set.of());
    }

    /** One entry for each way in which the process sets the variable. */
    public List<Variable> named(String name) {
        return all().stream().filter(it -> it.name().equals(name)).toList();
    }

    public List<String> formsAsking(String name) {
        return byForm.entrySet().stream()
                .filter(form ->
                        form.getValue().stream().anyMatch(it -> it.name().equals(name)))
                .map(Map.Entry::getKey)
                .toList();
    }

    public List<RuleTask> ruleTasks() {
        return List.copyOf(ruleTasks.values());
    }

    /** An answer, and the results of the decision tables that depend on it. */
    public Set<String> withResults(String answer) {
        Set<String> names = new HashSet<>(Set.of(answer));
        int known;
        do {
            known = names.size();
            ruleTasks().stream()
                    .filter(it -> !Collections.disjoint(names, it.inputs().keySet()))
                    .forEach(it -> names.add(it.result().name()));
        } while (names.size() > known);
        return names;
    }

    public ExternalStep externalStep(String elementId) {
        return Objects.requireNonNull(externalSteps.get(elementId), elementId);
    }

    /** The kind that conditions and tables expect of a worker's result. Empty if any value will do. */
    public Optional<Kind> expectedKind(String result) {
        return Optional.ofNullable(expectedKinds.get(result));
    }

    /** A worker replaces neither Hito's variables, nor an answer, nor the result of a table. */
    boolean canHoldWorkerResult(String name) {
        return isFree(name)
                && !ExternalStep.CONTEXT.contains(name)
                && formsAsking(name).isEmpty()
                && ruleTasks().stream().noneMatch(it -> it.result().name().equals(name));
    }

    /** The answers of a form that a condition or table could read. */
    public static List<Variable> readableAnswers(FormSchema form) {
        return answersIn(form.fields(), false)
                .filter(it -> isUnreserved(it.name()))
                .toList();
    }

    /** Conditions compare a BigDecimal including its scale, so numbers reach them as Long or Double. */
    public static Object number(BigDecimal number) {
        if (BigDecimal.valueOf(number.longValue()).compareTo(number) == 0) {
            return number.longValue();
        }
        return number.doubleValue();
    }

    /** The keys of the process's forms that no condition reads, for suggestions after a mistyped key. */
    Set<String> unreadAnswers() {
        return unread;
    }

    boolean isRead(String name) {
        return read.contains(name);
    }

    /** Whether a chamber may use the name for a variable. */
    boolean isFree(String name) {
        return isUnreserved(name) && !hitoVariables.contains(name);
    }

    private static boolean isUnreserved(String name) {
        return NAME.matcher(name).matches() && !BUILT_IN.matcher(name).matches() && !RELEASED.contains(name);
    }

    static Set<String> namesInConditions(BpmnModelInstance model) {
        return model.getModelElementsByType(ConditionExpression.class).stream()
                .flatMap(it -> namesIn(MemberCondition.rewrite(it.getTextContent())))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The editable top-level fields of a task's form. */
    static List<FormField> fields(String file, FlowNode task, Map<String, byte[]> files) {
        return fields(ModelFiles.formPath(file, task), files);
    }

    private static List<FormField> fields(String path, Map<String, byte[]> files) {
        byte[] content = files.get(path);
        try {
            return content == null
                    ? List.of()
                    : editable(FormSchema.read(path, new String(content, StandardCharsets.UTF_8))
                            .fields());
        } catch (UnsupportedFormSchemaException invalid) {
            return List.of();
        }
    }

    private static List<FormField> editable(List<FormField> fields) {
        return fields.stream().filter(it -> !it.readonly()).toList();
    }

    private void addResult(BusinessRuleTask task, Map<String, byte[]> files) {
        String name = task.getCamundaResultVariable();
        String decision = task.getCamundaDecisionRef();
        if (name == null || decision == null || !isFree(name)) {
            return;
        }
        DmnTable.find(decision, files).ifPresent(table -> {
            Map<String, Kind> inputs = new LinkedHashMap<>();
            table.inputs().forEach(it -> inputs.put(it.name(), it.kind()));
            Variable result = result(name, table);
            read.addAll(inputs.keySet());
            ruleTasks.put(task.getId(), new RuleTask(task.getId(), decision, inputs, result));
            byElement.put(task.getId(), List.of(result));
        });
    }

    private static Variable result(String name, DmnTable table) {
        Kind kind = table.outputs().get(0).kind();
        if (kind == Kind.BOOLEAN) {
            return new Variable(name, kind, List.of(true, false), false);
        }
        return new Variable(
                name,
                kind == Kind.TEXT ? Kind.CHOICE : kind,
                table.results(0).stream()
                        .map(it -> it instanceof BigDecimal number ? number(number) : it)
                        .toList(),
                table.rules().stream().noneMatch(it -> it.inputs().stream().allMatch(FeelCell::isWildcard)));
    }

    private void addWorkerResults(BpmnModelInstance model) {
        externalSteps.forEach((id, step) -> byElement.put(
                id,
                step.outputs().keySet().stream()
                        .filter(this::canHoldWorkerResult)
                        .map(it -> workerResult(it, model))
                        .toList()));
    }

    private Variable workerResult(String name, BpmnModelInstance model) {
        Stream.concat(
                        ruleTasks().stream()
                                .flatMap(it -> Stream.ofNullable(it.inputs().get(name))),
                        model.getModelElementsByType(ConditionExpression.class).stream()
                                .flatMap(it -> Expressions.comparedWith(name, it.getTextContent()))
                                .filter(it -> !it.equals("null"))
                                .map(this::kindOf))
                .findFirst()
                .ifPresent(it -> expectedKinds.putIfAbsent(name, it));
        Kind kind = expectedKind(name).orElse(Kind.TEXT);
        return kind == Kind.BOOLEAN
                ? new Variable(name, kind, List.of(true, false), false)
                : new Variable(name, kind, List.of(), true);
    }

    private Kind kindOf(String operand) {
        if (operand.matches("true|false")) {
            return Kind.BOOLEAN;
        }
        return QUOTED.matcher(operand).matches()
                ? Kind.TEXT
                : named(operand).stream()
                        .map(it -> it.kind() == Kind.CHOICE ? Kind.TEXT : it.kind())
                        .findFirst()
                        .orElse(Kind.NUMBER);
    }

    private void addAnswers(FlowNode task, List<FormField> fields) {
        List<Variable> readable =
                answersIn(fields, false).filter(it -> isFree(it.name())).toList();
        List<Variable> answers =
                readable.stream().filter(it -> isRead(it.name())).toList();
        readable.stream().map(Variable::name).filter(it -> !isRead(it)).forEach(unread::add);
        if (!answers.isEmpty()) {
            byElement.put(task.getId(), answers);
            byForm.put(ModelFiles.formRef(task), answers);
        }
    }

    private void addMemberConditions(String file, BpmnModelInstance model, Map<String, byte[]> files) {
        List<FlowNode> steps =
                ModelFiles.withForms(model).stream().filter(MemberStep::is).toList();
        for (String name : read) {
            MemberCondition.of(name)
                    .filter(it -> new Expressions(Vocabulary.of(Map.of()), it.keys()).isCondition(it.expression()))
                    .ifPresent(it -> addMemberCondition(name, it.keys(), file, steps, files));
        }
    }

    /** Exactly one form must have all the keys. */
    private void addMemberCondition(
            String name, Set<String> keys, String file, List<FlowNode> steps, Map<String, byte[]> files) {
        Map<String, MemberAnswers> byStep = new HashMap<>();
        for (FlowNode step : steps) {
            List<Variable> answers = answersIn(fields(file, step, files), false)
                    .filter(it -> keys.contains(it.name()))
                    .toList();
            if (answers.size() == keys.size()) {
                byStep.put(step.getId(), new MemberAnswers(ModelFiles.formRef(step), answers));
            }
        }
        if (Set.copyOf(byStep.values()).size() == 1) {
            byStep.forEach((step, answers) -> {
                byMemberCondition.put(name, answers);
                set(step, new Variable(name, Kind.BOOLEAN, List.of(true, false), false));
            });
        }
    }

    /** Other processes are searched only for the names that this one reads and does not use itself. */
    private void addOtherAnswers(String file, BpmnModelInstance model, Map<String, byte[]> files) {
        Set<String> wanted = read.stream().filter(this::isFree).collect(Collectors.toCollection(HashSet::new));
        wanted.removeAll(names());
        externalSteps.values().forEach(it -> wanted.removeAll(it.outputs().keySet()));
        if (wanted.isEmpty() || !TaskAssignment.isExtensible(ModelFiles.id(file))) {
            return;
        }
        for (FlowNode step : ModelFiles.withForms(model)) {
            FormField.flatten(fields(file, step, files)).forEach(it -> wanted.remove(it.key()));
        }
        OtherForms others = new OtherForms(files);
        for (FlowNode node : model.getModelElementsByType(FlowNode.class)) {
            Set<OtherForms.Form> forms = node instanceof CallActivity
                    ? others.calledBy(node)
                    : node instanceof StartEvent && !(node.getParentElement() instanceof SubProcess)
                            ? others.before(ModelFiles.id(file))
                            : Set.of();
            for (OtherForms.Form form : forms) {
                // An initiative that was brought in, or that followed an earlier release, may lack any answer.
                answersIn(withoutPeople(fields(form.path(), files)), true)
                        .filter(it -> wanted.contains(it.name()))
                        .forEach(it -> {
                            set(node.getId(), it);
                            sources.computeIfAbsent(it.name(), name -> new LinkedHashSet<>())
                                    .add(new Source(form.id(), form.ofInitiative()));
                        });
            }
        }
    }

    private static List<FormField> withoutPeople(List<FormField> fields) {
        return fields.stream()
                .flatMap(it -> it.hasKey() ? Stream.of(it) : withoutPeople(editable(it.children())).stream())
                .filter(it -> !it.properties().getOrDefault("holds", "").matches("person|anybody|phone|mail"))
                .toList();
    }

    private void set(String element, Variable variable) {
        byElement.merge(element, List.of(variable), CustomVariables::union);
    }

    private static List<Variable> union(List<Variable> first, List<Variable> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    private static Stream<Variable> answersIn(List<FormField> fields, boolean inOptionalGroup) {
        return editable(fields).stream().flatMap(field -> {
            boolean hideable = inOptionalGroup || field.hide().isPresent();
            return field.hasKey()
                    ? answer(field, hideable || !field.required()).stream()
                    : answersIn(field.children(), hideable);
        });
    }

    private static Optional<Variable> answer(FormField field, boolean optional) {
        if (field.type() == FieldType.CHECKBOX) {
            return Optional.of(
                    new Variable(field.key(), Kind.BOOLEAN, optional ? List.of(true, false) : List.of(true), false));
        }
        List<Object> options =
                field.options().stream().<Object>map(FormOption::value).toList();
        Kind kind = switch (field.type()) {
            case NUMBER -> Kind.NUMBER;
            case DATE -> Kind.DATE;
            // A pattern marks an identifier: a mail address, a phone number or a document number.
            case TEXTFIELD -> field.validation().pattern() == null ? Kind.TEXT : null;
            // Options that Hito fills in are people and organisations.
            case SELECT, RADIO -> options.isEmpty() ? null : Kind.CHOICE;
            default -> null;
        };
        return Optional.ofNullable(kind).map(it -> new Variable(field.key(), it, options, optional));
    }

    private static Stream<String> namesIn(String expression) {
        return WORD.matcher(QUOTED.matcher(expression).replaceAll(" "))
                .results()
                .map(MatchResult::group);
    }

    private static Set<String> releasedNames() {
        Vocabulary released = ReleasedModels.load().vocabulary();
        return Stream.concat(released.variables().stream(), released.expressions().stream())
                .flatMap(it -> namesIn(it).limit(1))
                .collect(Collectors.toSet());
    }
}
