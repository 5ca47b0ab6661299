package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.workflow.validation.CustomVariables.Kind;
import org.hito.workflow.validation.CustomVariables.Variable;
import org.hito.workflow.validation.FlowIndex.Flow;
import org.hito.workflow.validation.FlowIndex.Node;

/**
 * Finds the reviews of a process, and the fields that repeat an earlier answer. A review is a chamber's own step whose answer can
 * send the work back or deny a request, or that has the extension property {@code review}.
 */
final class ProcessReviews {

    private final String file;
    private final Map<String, byte[]> files;
    private final Set<String> shipped;
    private final FlowIndex index;
    private final ForwardOrder order;
    private final CustomVariables own;
    private final String startForm;

    /** The tasks and the start event that have a form, in their order. */
    private final List<FlowNode> steps;

    private final Map<String, Map<String, String>> repeated = new HashMap<>();
    private final Map<String, Set<String>> reviewForms = new HashMap<>();

    /** @param shipped the names of the files that come with Hito */
    ProcessReviews(String file, BpmnModelInstance model, Map<String, byte[]> files, Set<String> shipped) {
        this.file = file;
        this.files = files;
        this.shipped = shipped;
        this.index = new FlowIndex(model);
        this.order = new ForwardOrder(index);
        this.own = CustomVariables.of(file, model, files, Set.of());
        this.startForm = RequestModel.of(model).map(RequestModel::form).orElse("");
        this.steps = ModelFiles.withForms(model).stream()
                .sorted(Comparator.comparingInt(it -> order.position(it.getId())))
                .toList();
        // Whether a field is repeated depends on which of the earlier steps are reviews.
        steps.stream().filter(it -> isOwnForm(ModelFiles.formRef(it))).forEach(this::classify);
        model.getModelElementsByType(CallActivity.class).forEach(this::classify);
    }

    FlowIndex index() {
        return index;
    }

    ForwardOrder order() {
        return order;
    }

    CustomVariables variables() {
        return own;
    }

    List<FlowNode> steps() {
        return steps;
    }

    boolean isRequest() {
        return !startForm.isEmpty();
    }

    /** Also true for the call of a process that contains a review. */
    boolean isReview(String id) {
        return reviewForms.containsKey(id);
    }

    /** A review, or the council's vote. */
    boolean isApproval(Node node) {
        return isReview(node.id()) || RequestModel.isVote(node.element());
    }

    /** The choices with which a review decides. */
    Stream<Variable> decisions(FlowNode review) {
        return own.setBy(review.getId()).stream()
                .filter(it -> isReview(review.getId())
                        && !it.values().isEmpty()
                        && !edits(review).containsKey(it.name()))
                .filter(it -> MemberCondition.of(it.name()).isEmpty());
    }

    /** Whether the amount's currency is another answer, which no condition reads. */
    boolean ignoresCurrency(String key) {
        return nested(steps.stream().flatMap(this::fields))
                .anyMatch(it -> it.path().equals(key)
                        && it.currency().isEmpty()
                        && Stream.ofNullable(it.properties().get("currency"))
                                .anyMatch(choice -> !own.names().contains(choice)));
    }

    Stream<Map.Entry<String, FormRole>> roles() {
        Stream<Map.Entry<String, FormRole>> ofSteps = steps.stream()
                .filter(it -> isOwnForm(ModelFiles.formRef(it)))
                .map(it -> Map.entry(
                        ModelFiles.formRef(it),
                        new FormRole(
                                false, isOfRequester(it), repeated(it), figures(ModelFiles.formRef(it)), Set.of())));
        Stream<Map.Entry<String, FormRole>> ofReviews = reviewForms.entrySet().stream()
                .flatMap(review -> review.getValue().stream()
                        .map(form -> Map.entry(
                                form,
                                new FormRole(
                                        true,
                                        false,
                                        Map.of(),
                                        figures(form),
                                        later(review.getKey()),
                                        approvals(review.getKey())))));
        return Stream.concat(ofSteps, ofReviews);
    }

    /** The first option of a decision is the favourable one. */
    private Map<String, String> approvals(String review) {
        return own.setBy(review).stream()
                .filter(it -> !it.values().isEmpty()
                        && MemberCondition.of(it.name()).isEmpty()
                        && !repeated.getOrDefault(review, Map.of()).containsKey(it.name())
                        && decides(review, it))
                .collect(Collectors.toMap(
                        Variable::name, it -> String.valueOf(it.values().get(0)), (first, same) -> first));
    }

    /** The keys of the answers that a step can replace, each with the form that first asked for it. */
    Map<String, String> edits(FlowNode step) {
        String form = ModelFiles.formRef(step);
        Map<String, String> edits = new HashMap<>(repeated(step));
        if (before(step).anyMatch(it -> ModelFiles.formRef(it).equals(form))) {
            (isReview(step.getId()) ? figures(form).stream() : fields(step).map(FormField::key))
                    .forEach(it -> edits.putIfAbsent(it, form));
        }
        return edits;
    }

    /** The forms that are only filled in after this step, other than for a correction. */
    Set<String> later(String id) {
        Map<Boolean, Set<String>> forms = steps.stream()
                .collect(Collectors.partitioningBy(
                        it -> order.ahead(id).contains(it.getId()) && !isCorrection(it.getId()),
                        Collectors.mapping(ModelFiles::formRef, Collectors.toSet())));
        Set<String> later = new HashSet<>(forms.getOrDefault(true, Set.of()));
        later.removeAll(forms.getOrDefault(false, Set.of()));
        return later;
    }

    /** Whether the flow can go back from this step before anybody else decides. */
    boolean isCorrection(String id) {
        return index.next(id).stream()
                .flatMap(it -> untilDecision(it, id).stream())
                .anyMatch(it -> order.isBack(id, it));
    }

    /** Whether each member of a group can enter another value for an earlier answer. Theirs replace nothing. */
    boolean membersRepeat(FlowNode step) {
        return MemberStep.is(step)
                && !findRepeated(step, (earlier, field) -> isContent(earlier, field) || isFigure(field))
                        .isEmpty();
    }

    /** Whether the requester does a step that would be a review if somebody else did it. */
    boolean isDecidedByRequester(FlowNode step) {
        return isOfRequester(step)
                && !ModelFiles.formRef(step).equals(startForm)
                && (isReview(step.getId()) || (!isCorrection(step.getId()) && decides(step)));
    }

    /** Whether the only choice with which a step decides is one that the start form has already made. */
    boolean isAnsweredByRequester(FlowNode step) {
        return !isReview(step.getId())
                && !isOfRequester(step)
                && own.setBy(step.getId()).stream()
                        .filter(it ->
                                isChoice(it) && startForm.equals(repeated(step).get(it.name())))
                        .anyMatch(it -> decides(step.getId(), it));
    }

    /** The figures and choices that a step of a request asks for first, and that can be left empty or hidden. */
    Stream<String> optionalAnswers(FlowNode step) {
        return own.setBy(step.getId()).stream()
                .filter(it -> isRequest() && it.nullable())
                .filter(it -> it.kind() == Kind.NUMBER || (it.kind() == Kind.CHOICE && !isReview(step.getId())))
                .map(Variable::name)
                .filter(it -> !edits(step).containsKey(it));
    }

    /** The figures that a step of a request asks for under a new key. In the start form, the amounts of money that no limit reads. */
    Stream<FormField> newFigures(FlowNode step) {
        return nested(fields(step))
                .filter(it -> isFigure(it)
                        && (!ModelFiles.formRef(step).equals(startForm)
                                || (it.currency().isPresent() && !limited().contains(it.path()))))
                .filter(it -> !edits(step).containsKey(it.path()));
    }

    /** The numbers that conditions read. */
    Set<String> limited() {
        return own.all().stream()
                .filter(it -> it.kind() == Kind.NUMBER)
                .map(Variable::name)
                .collect(Collectors.toSet());
    }

    boolean takesDecimals(String key) {
        return nested(steps.stream().flatMap(this::fields))
                .anyMatch(it -> it.path().equals(key) && it.validation().decimalDigits() > 0);
    }

    /** Whether somebody other than the requester enters a figure here that a limit reads. */
    boolean feedsLimit(String id) {
        return isOthersStep(id)
                && own.setBy(id).stream()
                        .anyMatch(it -> it.kind() == Kind.NUMBER
                                && !repeated.getOrDefault(id, Map.of()).containsKey(it.name()));
    }

    /** Whether it is a step of a request that somebody other than the requester does. */
    boolean isOthersStep(String id) {
        return isRequest() && index.node(id).element() instanceof UserTask task && !isOfRequester(task);
    }

    private static Stream<FormField> nested(Stream<FormField> fields) {
        return fields.filter(it -> !it.readonly())
                .flatMap(it -> Stream.concat(Stream.of(it), nested(it.children().stream())));
    }

    private Map<String, String> repeated(FlowNode step) {
        return repeated.getOrDefault(step.getId(), Map.of());
    }

    private void classify(FlowNode step) {
        boolean repeats = !MemberStep.is(step) && !ModelFiles.formRef(step).equals(startForm);
        if (repeats) {
            repeated.put(step.getId(), findRepeated(step, this::isContent));
        }
        if ((!isOfRequester(step) && decides(step)) || ExtensionProperties.isReview(step)) {
            reviewForms.put(step.getId(), Set.of(ModelFiles.formRef(step)));
        }
        if (repeats && isRequest()) {
            repeated.put(
                    step.getId(),
                    findRepeated(
                            step,
                            (earlier, field) -> isContent(earlier, field) || isCarriedOver(earlier, field, step)));
        }
    }

    private void classify(CallActivity call) {
        own.setBy(call.getId()).stream()
                .filter(it -> decides(call.getId(), it))
                .flatMap(it -> own.sources(it.name()).stream())
                .map(CustomVariables.Source::form)
                .filter(this::isOwnForm)
                .forEach(it -> reviewForms
                        .computeIfAbsent(call.getId(), id -> new HashSet<>())
                        .add(it));
    }

    /** @param repeatable which fields of which earlier steps count */
    private Map<String, String> findRepeated(FlowNode step, BiPredicate<FlowNode, FormField> repeatable) {
        Map<String, String> origins = new HashMap<>();
        before(step)
                .filter(it -> !ModelFiles.formRef(it).equals(ModelFiles.formRef(step)))
                .forEach(earlier -> fields(earlier)
                        .filter(it -> repeatable.test(earlier, it))
                        .filter(first -> fields(step).anyMatch(it -> repeats(it, first)))
                        .forEach(it -> origins.putIfAbsent(it.key(), ModelFiles.formRef(earlier))));
        return origins;
    }

    /** An answer that is never a later step's decision: one of the start form, a figure in a request, or a value that a limit reads. */
    private boolean isContent(FlowNode step, FormField field) {
        return !isReview(step.getId())
                && (ModelFiles.formRef(step).equals(startForm) || isFigure(field) || isLimited(step, field));
    }

    /** In a request, the same key means the same answer. Decisions, comments and confirmations belong to their own step. */
    private boolean isCarriedOver(FlowNode earlier, FormField field, FlowNode step) {
        boolean ofReview = isReview(earlier.getId());
        boolean personal = (field.type() == FieldType.TEXTAREA && (!field.required() || isReview(step.getId())))
                || field.type() == FieldType.CHECKBOX
                || (ofReview && (field.type().isText() || isReview(step.getId())))
                || own.setBy(step.getId()).stream()
                        .anyMatch(it -> it.name().equals(field.key()) && decides(step.getId(), it));
        return isFigure(field) || !personal;
    }

    private boolean isFigure(FormField field) {
        return isRequest() && field.type() == FieldType.NUMBER;
    }

    /** The keys of a form's numbers, and of the lists and groups that contain one. */
    private Set<String> figures(String form) {
        return steps.stream()
                .filter(it -> ModelFiles.formRef(it).equals(form) && !MemberStep.is(it))
                .flatMap(this::fields)
                .filter(it -> nested(Stream.of(it)).anyMatch(this::isFigure))
                .map(FormField::key)
                .collect(Collectors.toSet());
    }

    private boolean isLimited(FlowNode step, FormField field) {
        return own.setBy(step.getId()).stream().anyMatch(it -> it.name().equals(field.key()) && !isChoice(it));
    }

    private static boolean repeats(FormField field, FormField first) {
        boolean choices = field.type().isChoice()
                && first.type().isChoice()
                && field.type().isMultipleChoice() == first.type().isMultipleChoice();
        return field.key().equals(first.key())
                && (field.type() == first.type()
                        || choices
                        || (field.type().isText() && first.type().isText()));
    }

    private boolean decides(FlowNode step) {
        return own.setBy(step.getId()).stream()
                .filter(it -> !repeated(step).containsKey(it.name()))
                .anyMatch(it -> decides(step.getId(), it));
    }

    private boolean decides(String step, Variable answer) {
        Set<String> names = own.withResults(answer.name());
        return Stream.concat(Stream.of(step), order.ahead(step).stream())
                .map(it -> index.node(it).outgoing())
                .filter(flows -> flows.stream().anyMatch(it -> !Collections.disjoint(names, it.variables())))
                .map(flows -> flows.stream().map(Flow::target).toList())
                .anyMatch(branches -> sendsBack(step, branches) || (isRequest() && denies(step, branches, answer)));
    }

    private boolean sendsBack(String step, List<String> branches) {
        return branches.stream()
                        .map(it -> untilDecision(it, step).stream().anyMatch(node -> order.leadsTo(node, step)))
                        .distinct()
                        .count()
                > 1;
    }

    /** A figure that only spares further approvals is a limit, so it denies only with an outcome of its own. */
    private boolean denies(String step, List<String> branches, Variable answer) {
        for (String branch : branches) {
            boolean ends =
                    untilDecision(branch, step).stream().noneMatch(it -> isDecision(it) || order.isBack(step, it));
            Set<String> outcomes = outcomes(branch);
            if (ends
                    && branches.stream()
                            .map(this::outcomes)
                            .anyMatch(others -> !outcomes.containsAll(others)
                                    && (isChoice(answer) || Collections.disjoint(outcomes, others)))) {
                return true;
            }
        }
        return false;
    }

    private Set<String> outcomes(String from) {
        return index.nodes().stream()
                .filter(it -> it.isOutcome() && order.leadsTo(from, it.id()))
                .map(it -> ElementName.label(it.element()))
                .collect(Collectors.toSet());
    }

    /** The nodes from this one on, up to the next decision or to a node that is not after the step. */
    private Set<String> untilDecision(String from, String step) {
        Set<String> reached = new LinkedHashSet<>(Set.of(from));
        Deque<String> pending = new ArrayDeque<>(reached);
        while (!pending.isEmpty()) {
            String node = pending.pop();
            if (!isDecision(node) && !order.isBack(step, node)) {
                index.next(node).stream().filter(reached::add).forEach(pending::push);
            }
        }
        return reached;
    }

    /** Whether somebody other than the requester, or Hito itself, chooses the path here. */
    private boolean isDecision(String id) {
        Node node = index.node(id);
        if (node.element() instanceof UserTask task && !isOfRequester(task)) {
            return !isOwnForm(ModelFiles.formRef(task))
                    || own.setBy(id).stream()
                            .anyMatch(it -> !own.formsAsking(it.name()).contains(startForm));
        }
        return node.element() instanceof CallActivity
                || node.outgoing().stream().anyMatch(it -> !own.names().containsAll(it.variables()));
    }

    private boolean isOfRequester(FlowNode step) {
        return isRequest()
                && (ModelFiles.formRef(step).equals(startForm)
                        || (step instanceof UserTask task
                                && TaskAssignment.of(task).isForRequester()));
    }

    private boolean isOwnForm(String form) {
        return !form.startsWith("${") && shipped.stream().noneMatch(it -> it.endsWith("/" + form + ".form"));
    }

    private static boolean isChoice(Variable answer) {
        return answer.kind() == Kind.CHOICE || answer.kind() == Kind.BOOLEAN;
    }

    private Stream<FlowNode> before(FlowNode step) {
        return steps.stream().filter(it -> order.ahead(it.getId()).contains(step.getId()));
    }

    private Stream<FormField> fields(FlowNode step) {
        return FormField.flatten(CustomVariables.fields(file, step, files)).stream()
                .filter(it -> !it.readonly());
    }
}
