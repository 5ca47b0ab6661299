package org.hito.workflow.task.page;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.document.DocumentView;
import org.hito.form.FormValue;
import org.hito.initiative.document.ReadGrant;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskQueries;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.AnswerDifference;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.hito.workflow.task.answer.DoneStep;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.task.answer.StepAnswers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.validation.TaskAssignment;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Loads the earlier form answers and files that are shown beside an open task, and lets its assignee read them. If the
 * chamber's model chose the assignee, they see all answers about the task's subject (such as a phase or a project), but
 * get no other access to the initiative. A decision task shows the steps that the chamber added to the process. A
 * repeated or added task shows the steps that led to it.
 */
@Component
public class TaskContext implements ReadGrant {

    /**
     * @param form empty for a waived step
     * @param author null for a waived step
     * @param values the answers with their labels
     * @param recent whether it is a step of the chamber that led to this task, such as the review that sent it back
     * @param outdated see {@link DoneStep}, also for {@code changedSince}
     */
    public record EarlierStep(
            String form,
            String title,
            @Nullable String author,
            Instant at,
            List<FormValue> values,
            JsonNode data,
            boolean recent,
            boolean outdated,
            List<AnswerDifference> changedSince) {

        /** Identifies the step in a list. Several members may have answered one form. */
        public String cursor() {
            return DigestUtils.sha256Hex(form + title + author + at);
        }
    }

    private final MyTasks myTasks;
    private final StepAnswers answers;
    private final TaskForms forms;
    private final CurrentUser currentUser;
    private final Reviews reviews;
    private final AnswerDifferences differences;
    private final TaskQueries queries;

    TaskContext(
            MyTasks myTasks,
            StepAnswers answers,
            TaskForms forms,
            CurrentUser currentUser,
            Reviews reviews,
            AnswerDifferences differences,
            TaskQueries queries) {
        this.myTasks = myTasks;
        this.answers = answers;
        this.forms = forms;
        this.currentUser = currentUser;
        this.reviews = reviews;
        this.differences = differences;
        this.queries = queries;
    }

    /** Empty for other tasks, whose holders read the record itself. */
    public List<EarlierStep> of(String taskId) {
        LoadedTask inHand = myTasks.load(taskId);
        TaskRow task = inHand.row();
        if (task.initiative() == null
                || task.state() != TaskRow.State.OPEN
                || !(grantsAccess(task) || inHand.entered() != null || !ShippedModels.hasForm(task.form()))) {
            return List.of();
        }
        List<FormEntry> all = reviews.entriesOf(task);
        Instant since = since(task, all);
        List<FormEntry> shown = readable(task, all).stream()
                .filter(it -> grantsAccess(task) || isRecent(it, task, since))
                .toList();
        List<DoneStep> views = answers.of(shown, all);
        List<EarlierStep> steps = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            FormEntry entry = shown.get(i);
            steps.add(step(entry.form(), views.get(i), entry.data(), isRecent(entry, task, since)));
        }
        if (decides(task) || TaskAssignment.isOwn(task.process())) {
            answers.waived(task.businessKey())
                    .forEach(it -> steps.add(step("", it, JsonNodeFactory.instance.objectNode(), true)));
        }
        return steps;
    }

    /** For a review, when the newest of the answers before the reviewer was given. */
    Optional<Instant> reviewedUpTo(TaskRow task) {
        return reviews.isReview(task) ? latest(reviews.entriesOf(task), it -> true) : Optional.empty();
    }

    /** What has changed since the page of a review was shown with the answers up to this moment. */
    public List<AnswerDifference> changedSince(String taskId, Instant shown) {
        TaskRow task = myTasks.load(taskId).row();
        return reviews.isReview(task)
                ? differences.of(
                        Objects.requireNonNull(task.initiative()),
                        reviews.changedSince(shown, reviews.entriesOf(task), form -> true))
                : List.of();
    }

    private static EarlierStep step(String form, DoneStep view, JsonNode data, boolean recent) {
        return new EarlierStep(
                form,
                view.title(),
                view.author(),
                view.at(),
                view.values(),
                data,
                recent,
                view.outdated(),
                view.changedSince());
    }

    /** When the task's form was last submitted. For a first time, when the step before it was. */
    private static Instant since(TaskRow task, List<FormEntry> all) {
        // The engine's times end at milliseconds.
        Instant opened = task.created().plusMillis(1);
        return latest(all, it -> it.form().equals(task.form()))
                .or(() -> latest(all, it -> it.at().isBefore(opened)))
                .orElse(task.created());
    }

    private static Optional<Instant> latest(List<FormEntry> all, Predicate<FormEntry> wanted) {
        return all.stream().filter(wanted).map(FormEntry::at).max(Comparator.naturalOrder());
    }

    private static boolean isRecent(FormEntry entry, TaskRow task, Instant since) {
        return entry.isOwnStep()
                && !entry.form().equals(task.form())
                && !entry.at().isBefore(since);
    }

    @Override
    public boolean mayRead(DocumentView document) {
        List<TaskRow> open = RequestCache.read(
                new Granting(currentUser.person(), document.initiative()), () -> granting(document.initiative()));
        return open.stream()
                .anyMatch(it -> currentUser.person().equals(document.uploadedBy())
                        || StepAnswers.strings(readable(it, reviews.entriesOf(it)))
                                .contains(document.id().toString()));
    }

    @Override
    public Stream<UUID> otherInitiatives() {
        List<TaskRow> open = queries.routed();
        Set<String> mine = myTasks.doable(open.stream().map(TaskRow::id).toList());
        return open.stream().filter(it -> mine.contains(it.id())).flatMap(it -> Stream.ofNullable(it.initiative()));
    }

    private record Granting(UUID person, UUID initiative) {}

    /** The current user's open tasks that give access to files. */
    private List<TaskRow> granting(UUID initiative) {
        List<TaskRow> open = queries.openIn(List.of(initiative)).stream()
                .filter(this::grantsAccess)
                .toList();
        Set<String> mine = myTasks.doable(open.stream().map(TaskRow::id).toList());
        return open.stream().filter(it -> mine.contains(it.id())).toList();
    }

    private boolean grantsAccess(TaskRow task) {
        return task.routing() != TaskRow.Routing.STANDARD || decides(task);
    }

    private boolean decides(TaskRow task) {
        return forms.handler(task.form()).filter(FormHandler::decides).isPresent();
    }

    /** The members of a group answer independently, so none of them reads what the others wrote in the same form. */
    private static List<FormEntry> readable(TaskRow task, List<FormEntry> all) {
        return FormEntry.latest(all).stream()
                .filter(it -> task.routing() != TaskRow.Routing.STANDARD || it.isOwnStep())
                .filter(it -> !(it.perMember() && it.form().equals(task.form())))
                .toList();
    }
}
