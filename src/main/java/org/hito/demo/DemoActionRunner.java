package org.hito.demo;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.document.UploadDocument;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs the demo's actions one by one as its users, through the normal use cases, and moves the clock to each action's time. */
@Component
@Profile("demo")
class DemoActionRunner {

    private static final int WORK_BEGINS = 9;
    private static final int SECONDS_A_DAY_OF_WORK = 8 * 3600;

    private static final String PERSON = "person:";

    private static final Duration BETWEEN_ACTS = Duration.ofMinutes(7);
    private static final Duration A_MOMENT = Duration.ofMinutes(1);

    /** The key, in an answer, of a word that identifies the row being answered. */
    private static final String TO = "answersTo";

    private final MovableClock clock;
    private final CurrentUser currentUser;
    private final People people;
    private final MyTasks tasks;
    private final HandleTask handle;
    private final CompleteTask complete;
    private final UploadDocument upload;
    private final DemoTexts texts;
    private final JsonMapper json;
    private final ZoneId zone;
    private final Map<String, UUID> ids = new HashMap<>();
    private Instant last = Instant.EPOCH;
    private Instant next = Instant.EPOCH;

    DemoActionRunner(
            MovableClock clock,
            CurrentUser currentUser,
            People people,
            MyTasks tasks,
            HandleTask handle,
            CompleteTask complete,
            UploadDocument upload,
            DemoTexts texts,
            JsonMapper json,
            @Value("${hito.zone}") ZoneId zone) {
        this.clock = clock;
        this.currentUser = currentUser;
        this.people = people;
        this.tasks = tasks;
        this.handle = handle;
        this.complete = complete;
        this.upload = upload;
        this.texts = texts;
        this.json = json;
        this.zone = zone;
    }

    /** Returns a deterministic time within that day's working hours. */
    Instant timeOn(LocalDate day, String who) {
        int second = Math.floorMod((who + day).hashCode(), SECONDS_A_DAY_OF_WORK);
        return day.atTime(WORK_BEGINS, 0).plusSeconds(second).atZone(zone).toInstant();
    }

    /** Makes all further actions happen after the given moment. */
    void continueAfter(Instant moment) {
        last = moment;
    }

    /** Schedules the next action at the given moment, or just after the previous action if that is later. */
    void advanceTo(Instant due) {
        next = due.isAfter(last) ? due : last.plus(BETWEEN_ACTS);
    }

    /** Returns the current date in the story. */
    LocalDate today() {
        return LocalDate.ofInstant(next, zone);
    }

    /** Returns the time of the last action. */
    Instant last() {
        return last;
    }

    /** Runs an action as the given user. */
    <T> T as(String username, Supplier<T> act) {
        return at(username, next, act);
    }

    void run(String username, Runnable act) {
        run(username, next, act);
    }

    /** Runs an action at the given moment, or just after the previous action if that is later. */
    <T> T at(String username, Instant moment, Supplier<T> act) {
        last = moment.isAfter(last) ? moment : last.plus(A_MOMENT);
        next = last.plus(BETWEEN_ACTS);
        clock.moveTo(last);
        return currentUser.as(ActingUser.person(id(username)), act);
    }

    void run(String username, Instant moment, Runnable act) {
        at(username, moment, () -> {
            act.run();
            return true;
        });
    }

    UUID id(String username) {
        return ids.computeIfAbsent(
                username, it -> people.findByUsername(it).map(PersonView::id).orElseThrow());
    }

    List<TaskView> open(String username, UUID initiative) {
        return currentUser.as(
                ActingUser.person(id(username)),
                () -> tasks.page(initiative, MyTasks.Scope.BOTH, null, 50).items());
    }

    /** Completes a task with the story's answers. Uploads the evidence first. */
    void complete(
            String username,
            UUID initiative,
            String task,
            String form,
            Map<String, ObjectNode> own,
            Map<String, String> placeholders) {
        LocalDate day = today();
        as(username, () -> {
            TaskForms.PreparedForm preparedForm = handle.form(task);
            ObjectNode storyAnswers = texts.answers(form, own, placeholders, day);
            ObjectNode data =
                    (ObjectNode) withEvidence(merged(preparedForm, storyAnswers), initiative, preparedForm.reference());
            complete.execute(task, data);
            return null;
        });
    }

    /**
     * Merges the story's answers into the form's initial values. Fixed rows are answered in order; a list whose rows are
     * only suggestions is replaced.
     */
    private ObjectNode merged(TaskForms.PreparedForm preparedForm, ObjectNode storyAnswers) {
        ObjectNode data = json.createObjectNode();
        preparedForm.schema().fields().forEach(field -> copyInitialValue(field, preparedForm.initial(), data));
        storyAnswers.properties().forEach(field -> {
            JsonNode fixed = preparedForm.initial().get(field.getKey());
            boolean rows = field.getValue().isArray()
                    && fixed != null
                    && fixed.isArray()
                    && !fixed.isEmpty()
                    && fixed.get(0).isObject()
                    && !proposed(preparedForm.schema(), field);
            data.set(
                    field.getKey(),
                    rows ? answerRows((ArrayNode) fixed, (ArrayNode) field.getValue()) : field.getValue());
        });
        return data;
    }

    private static boolean proposed(FormSchema schema, Map.Entry<String, JsonNode> storyAnswers) {
        return schema.field(storyAnswers.getKey())
                        .filter(it -> it.rows() != null && it.rows().addRemove())
                        .isPresent()
                && storyAnswers.getValue().valueStream().noneMatch(it -> it.has(TO));
    }

    private static void copyInitialValue(FormField field, ObjectNode initial, ObjectNode data) {
        if (field.type() == FieldType.GROUP && !field.hasKey()) {
            field.children().forEach(child -> copyInitialValue(child, initial, data));
        } else if (field.hasKey() && !field.readonly() && initial.has(field.key())) {
            data.set(field.key(), initial.get(field.key()));
        }
    }

    /** Gives each row the answer whose word it contains. The other rows get the generic answers in turn. */
    private ArrayNode answerRows(ArrayNode rows, ArrayNode storyAnswers) {
        ArrayNode answers = json.createArrayNode();
        List<JsonNode> any =
                storyAnswers.valueStream().filter(it -> !it.has(TO)).toList();
        int next = 0;
        for (JsonNode row : rows) {
            String rowText = row.toString();
            JsonNode own = storyAnswers
                    .valueStream()
                    .filter(it -> it.has(TO) && rowText.contains(it.get(TO).asString()))
                    .findFirst()
                    .orElse(null);
            ObjectNode answer = (ObjectNode) (own == null ? any.get(next++ % any.size()) : own).deepCopy();
            answer.remove(TO);
            answers.add(answer);
        }
        return answers;
    }

    /**
     * Resolves special values: a text that ends in .pdf becomes an uploaded document, and {@code person:chair} becomes the
     * user with the username chair.
     */
    JsonNode withEvidence(JsonNode node, UUID initiative, String form) {
        if (node.isString() && node.asString().endsWith(".pdf")) {
            String name = node.asString();
            byte[] content = DemoPdf.titled(name.replace(".pdf", ""), "Documento inventado de la demostración de Hito");
            return json.getNodeFactory()
                    .stringNode(
                            upload.execute(initiative, name, content, form).id().toString());
        }
        if (node.isString() && node.asString().startsWith(PERSON)) {
            return json.getNodeFactory()
                    .stringNode(id(node.asString().substring(PERSON.length())).toString());
        }
        if (node instanceof ArrayNode array) {
            ArrayNode copy = json.createArrayNode();
            array.forEach(item -> copy.add(withEvidence(item, initiative, form)));
            return copy;
        }
        if (node instanceof ObjectNode object) {
            ObjectNode copy = json.createObjectNode();
            object.properties()
                    .forEach(field -> copy.set(field.getKey(), withEvidence(field.getValue(), initiative, form)));
            return copy;
        }
        return node;
    }
}
