package org.hito.workflow.task.answer;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.validation.FormRole;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Tells whether a review is outdated: whether an answer that its reviewer could read has been replaced with another value. Stored
 * forms never change and carry their time, so they are the record of what each reviewer had before them.
 */
@Component
public class Reviews {

    private final FormEntries entries;
    private final FormRoles roles;
    private final DeployedForms forms;
    private final ObjectProvider<TaskScopes> scopes;

    /** The scopes are looked up late, because the scope of a request depends on its history. */
    Reviews(FormEntries entries, FormRoles roles, DeployedForms forms, ObjectProvider<TaskScopes> scopes) {
        this.entries = entries;
        this.roles = roles;
        this.forms = forms;
        this.scopes = scopes;
    }

    public boolean isReview(FormEntry entry) {
        return role(entry).review();
    }

    public boolean isReview(TaskRow task) {
        return roles.inDefinition(task.processDefinition(), task.form()).review();
    }

    /** The entries of a task's record. The phases of an initiative count as separate records. */
    public List<FormEntry> entriesOf(TaskRow task) {
        return entries.withoutBallots(task.businessKey()).stream()
                .filter(it -> task.project() != null || it.partOf().equals(task.partOf()))
                .toList();
    }

    /** The newest answers to the other forms of a review's record. Empty for a task that is no review. */
    public List<JsonNode> answersUnderReview(TaskRow task) {
        return isReview(task)
                ? FormEntry.latest(entriesOf(task)).stream()
                        .filter(it -> !it.form().equals(task.form()))
                        .<JsonNode>map(FormEntry::data)
                        .toList()
                : List.of();
    }

    /** Whether the entry is a review that sent back or denied. */
    public boolean isRejection(FormEntry entry) {
        return role(entry).refuses(entry.data());
    }

    public boolean isOfRequester(FormEntry entry) {
        return role(entry).ofRequester();
    }

    public AnswerHistory history(String businessKey) {
        return history(entries.about(businessKey));
    }

    /** @param ofRecord all entries of one record, oldest first */
    public AnswerHistory history(List<FormEntry> ofRecord) {
        return new AnswerHistory(ofRecord, this::role);
    }

    /**
     * Empty unless the entry is an outdated review.
     *
     * @param all includes the entries of its record, oldest first
     */
    public List<ReplacedAnswer> changedSince(FormEntry review, List<FormEntry> all) {
        FormRole role = role(review);
        return role.review()
                ? changedSince(
                        review.at(), beside(review, all), it -> !role.later().contains(it))
                : List.of();
    }

    /**
     * The answers that could be read at a moment, and that have another value now or had one when their stage was approved.
     *
     * @param ofRecord all entries of one request, phase, project or year, oldest first
     * @param covered which forms count
     */
    public List<ReplacedAnswer> changedSince(Instant moment, List<FormEntry> ofRecord, Predicate<String> covered) {
        AnswerHistory history = history(ofRecord);
        // Most records have no change, and need no query for their approvals.
        return history.hasChangesAfter(moment)
                ? history.changedSince(moment, covered, approvals(ofRecord.get(0))).stream()
                        .filter(this::wasEntered)
                        .toList()
                : List.of();
    }

    /** Whether the review is outdated, has not been given again, and belongs to a stage that is not yet approved. */
    public boolean canBeRenewed(FormEntry review, List<FormEntry> all) {
        return !changedSince(review, all).isEmpty()
                && FormEntry.latest(all).stream().anyMatch(it -> it.task().equals(review.task()))
                && approvals(review).stream().allMatch(review.at()::isAfter);
    }

    /** The changes that later forms have made to an entry's answers. */
    List<ReplacedAnswer> replacementsOf(FormEntry entry, List<FormEntry> all) {
        return history(beside(entry, all)).replacementsOf(entry);
    }

    /** The phases of an initiative share a business key, and each is reviewed on its own. */
    private static List<FormEntry> beside(FormEntry entry, List<FormEntry> all) {
        boolean inPhase = entry.businessKey().equals(String.valueOf(entry.initiative()));
        return all.stream()
                .filter(it -> it.businessKey().equals(entry.businessKey())
                        && (!inPhase || it.partOf().equals(entry.partOf())))
                .toList();
    }

    private List<Instant> approvals(FormEntry entry) {
        return scopes.stream()
                .filter(it -> it.processes().contains(entry.partOf()))
                .flatMap(it -> it.approvals(entry.businessKey()).stream())
                .toList();
    }

    /** Hito fills in the read-only fields, and a newer version of a form may have dropped a question. */
    private boolean wasEntered(ReplacedAnswer answer) {
        return forms.in(answer.deployment(), answer.form())
                .schema()
                .field(answer.key())
                .filter(it -> !it.readonly())
                .isPresent();
    }

    private FormRole role(FormEntry entry) {
        return roles.of(entry.deployment(), entry.process(), entry.form());
    }
}
