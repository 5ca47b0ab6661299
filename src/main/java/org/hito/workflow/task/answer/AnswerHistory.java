package org.hito.workflow.task.answer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.workflow.validation.FormRole;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replays the submitted forms of one record, to tell what each answer is now and what has changed since a review. An answer belongs to
 * the form that first asked for it, also when a later form repeats the field. A review's decision and comment replace nothing.
 */
public final class AnswerHistory {

    /** Each of these reports on another period, so the reviews before it are final. */
    private static final Set<String> PERIODIC_REPORTS = Set.of("report-quarter", "report-progress");

    /** These pass work on or decide on it, and are no part of it. */
    private static final Set<String> PROCEDURE = Set.of(
            "submit-milestone", "justify-gaps", "answer-remarks", "decide-gate", "decide-unmet", "resume-project");

    /** @param member set if each member of a group answers the form */
    private record Step(String form, @Nullable UUID member) {}

    /** @param cause the entry that gave the new value */
    private record Change(Step step, FormEntry cause, ReplacedAnswer answer) {}

    private final List<FormEntry> entries;
    private final Function<FormEntry, FormRole> roles;
    private final Map<Step, ObjectNode> answers = new LinkedHashMap<>();
    private final Map<Step, FormEntry> latest = new HashMap<>();
    private final List<Change> changes = new ArrayList<>();

    /** @param entries oldest first */
    AnswerHistory(List<FormEntry> entries, Function<FormEntry, FormRole> roles) {
        this.entries = entries;
        this.roles = roles;
        entries.forEach(this::apply);
    }

    private void apply(FormEntry entry) {
        FormRole role = roles.apply(entry);
        role.repeated().forEach((key, form) -> {
            if (!isEmpty(entry.data().path(key))) {
                holders(form, key).forEach(it -> replace(it, key, entry));
            }
        });
        if (PROCEDURE.contains(entry.form()) || PERIODIC_REPORTS.contains(entry.form())) {
            return;
        }
        Step step = new Step(entry.form(), entry.perMember() ? entry.author() : null);
        latest.put(step, entry);
        Set<String> keys = new LinkedHashSet<>(entry.data().propertyNames());
        keys.addAll(answers.computeIfAbsent(step, it -> entry.data().deepCopy()).propertyNames());
        keys.stream()
                .filter(it -> !role.repeated().containsKey(it))
                .filter(it -> !role.review() || role.figures().contains(it))
                .forEach(it -> replace(step, it, entry));
    }

    /** The steps that an answer belongs to. If the form that first asks for it was skipped, the first step that gave it stands in. */
    private List<Step> holders(String form, String key) {
        List<Step> asked =
                answers.keySet().stream().filter(it -> it.form().equals(form)).toList();
        return asked.isEmpty()
                ? answers.entrySet().stream()
                        .filter(it -> it.getValue().has(key))
                        .map(Map.Entry::getKey)
                        .limit(1)
                        .toList()
                : asked;
    }

    private void replace(Step step, String key, FormEntry cause) {
        ObjectNode current = answers.get(step);
        FormEntry asked = latest.get(step);
        JsonNode after = value(cause.data(), key);
        if (current == null || asked == null || FormVersion.isSame(value(current, key), after)) {
            return;
        }
        changes.add(new Change(
                step,
                cause,
                new ReplacedAnswer(
                        asked.deployment(), step.form(), key, value(current, key), after, cause.author(), cause.at())));
        if (after.isNull()) {
            current.remove(key);
        } else {
            current.set(key, after);
        }
    }

    /** A form's answers with the changes that later forms have made. Empty if it was never submitted. */
    public Optional<ObjectNode> current(String form) {
        return Optional.ofNullable(answers.get(new Step(form, null))).map(ObjectNode::deepCopy);
    }

    /** The current value of an answer that this form first asks for. Empty if nobody gave it, or each member of a group did. */
    public Optional<JsonNode> current(String form, String key) {
        return holders(form, key).stream()
                .filter(it -> it.member() == null)
                .findFirst()
                .map(answers::get)
                .map(it -> it.get(key));
    }

    /** The changes that later forms have made to this entry's answers, oldest first. */
    List<ReplacedAnswer> replacementsOf(FormEntry entry) {
        return changes.stream()
                .filter(it -> it.step().form().equals(entry.form())
                        && !it.cause().form().equals(entry.form())
                        && it.cause().at().isAfter(entry.at()))
                .map(Change::answer)
                .toList();
    }

    /** The changes that the newest entry has made to the answers of other forms. */
    public List<ReplacedAnswer> replacedByNewest() {
        FormEntry newest = entries.getLast();
        return changes.stream()
                .filter(it -> it.cause().equals(newest) && !it.step().form().equals(newest.form()))
                .map(Change::answer)
                .toList();
    }

    /** Everybody who started or corrected a request. A change within a review's own form does not count. */
    public Set<UUID> writers() {
        return Stream.concat(
                        entries.stream().filter(it -> roles.apply(it).ofRequester()),
                        changes.stream()
                                .filter(it ->
                                        !it.step().form().equals(it.cause().form()))
                                .map(Change::cause)
                                .filter(it -> !roles.apply(it).review()))
                .map(FormEntry::author)
                .collect(Collectors.toSet());
    }

    /**
     * Those who may not give an approval: the {@link #writers}, whoever entered a figure in a step that is no review, and
     * whoever changed a figure or a repeated answer in another review.
     *
     * @param form the review's own form, or null for the council's vote
     */
    public Set<UUID> excludedFromApproving(@Nullable String form) {
        Set<UUID> excluded = new HashSet<>(writers());
        entries.stream().filter(this::addsFigure).forEach(it -> excluded.add(it.author()));
        changes.stream()
                .filter(it -> !it.cause().form().equals(form))
                .filter(it -> it.answer().after().isNumber()
                        || !it.step().form().equals(it.cause().form()))
                .forEach(it -> excluded.add(it.cause().author()));
        return excluded;
    }

    private boolean addsFigure(FormEntry entry) {
        FormRole role = roles.apply(entry);
        return !role.review()
                && role.figures().stream()
                        .anyMatch(it ->
                                entry.data().hasNonNull(it) && !role.repeated().containsKey(it));
    }

    boolean hasChangesAfter(Instant moment) {
        return changes.stream().anyMatch(it -> it.cause().at().isAfter(moment));
    }

    /**
     * The answers that could be read at a moment and have another value now. One that got its old value back has not changed.
     *
     * @param covered which forms count
     * @param approvals when stages of the record were approved. Only the stage of that moment counts
     */
    List<ReplacedAnswer> changedSince(Instant moment, Predicate<String> covered, Collection<Instant> approvals) {
        List<Instant> limits = Stream.concat(
                        approvals.stream(),
                        entries.stream()
                                .filter(it -> PERIODIC_REPORTS.contains(it.form()))
                                .map(FormEntry::at))
                .sorted()
                .toList();
        Instant start = limits.stream()
                .filter(moment::isAfter)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        Instant end = limits.stream().filter(start::isBefore).findFirst().orElse(Instant.MAX);
        Set<Step> read = new HashSet<>();
        entries.stream()
                .filter(it -> it.at().isAfter(start) && !it.at().isAfter(moment) && covered.test(it.form()))
                .forEach(it -> read.add(new Step(it.form(), it.perMember() ? it.author() : null)));
        Map<List<Object>, ReplacedAnswer> net = new LinkedHashMap<>();
        changes.stream()
                .filter(it -> read.contains(it.step()))
                .filter(it ->
                        it.cause().at().isAfter(moment) && !it.cause().at().isAfter(end))
                .forEach(it -> net.merge(List.of(it.step(), it.answer().key()), it.answer(), AnswerHistory::combine));
        return net.values().stream()
                .filter(it -> !FormVersion.isSame(it.before(), it.after()))
                .toList();
    }

    private static ReplacedAnswer combine(ReplacedAnswer first, ReplacedAnswer last) {
        return new ReplacedAnswer(
                last.deployment(), last.form(), last.key(), first.before(), last.after(), last.author(), last.at());
    }

    private static JsonNode value(ObjectNode data, String key) {
        return data.has(key) ? data.get(key) : JsonNodeFactory.instance.nullNode();
    }

    public static boolean isEmpty(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || (value.isString() && value.stringValue().isBlank())
                || (value.isContainer() && value.isEmpty());
    }
}
