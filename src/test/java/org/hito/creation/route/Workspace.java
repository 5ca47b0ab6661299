package org.hito.creation.route;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.browser.ListPage;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.CarriedList;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.initiative.Phase;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.MyTasks.TaskView;
import org.springframework.context.ApplicationContext;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One new initiative: the pages of its lists, and the quickest way through everything else. */
final class Workspace {

    static final String DIRECTOR = "Ana";
    static final String COLLEAGUE = "Luis";
    static final String FIRST_PLAN = "plan-year";

    final Stage stage;
    final String surname;

    private final CreationFixture creation;
    private final DeployedForms forms;
    private final Api api;
    private final Map<String, RequestPostProcessor> visitors;

    /** @param surname ends the name of each of its organisations */
    Workspace(ApplicationContext context, String surname) {
        this.surname = surname;
        creation = context.getBean(CreationFixture.class);
        forms = context.getBean(DeployedForms.class);
        api = new Api(context.getBean(MockMvc.class), context.getBean(As.class));
        stage = creation.registered();
        visitors = Map.of(
                DIRECTOR, api.as().visitor(stage.director()),
                COLLEAGUE, api.as().visitor(creation.member(stage, "PROFESSIONAL")));
    }

    Phase phase() {
        return creation.initiative(stage).phase();
    }

    /** The director's tasks by the name of their form. It is empty during a vote. Nobody decides about a doubtful firm. */
    List<TaskView> openTasks() {
        return creation.open(stage).stream()
                .filter(it -> !it.form().equals("decide-enrolment"))
                .sorted(Comparator.comparing(TaskView::form))
                .toList();
    }

    static Optional<TaskView> find(List<TaskView> tasks, String form) {
        return tasks.stream().filter(it -> it.form().equals(form)).findFirst();
    }

    ListPage taskPage(String person, TaskView task, StepList list) {
        return page(person, "/tasks/" + task.id(), list);
    }

    ListPage draftPage(String person, StepList list) {
        return page(person, home() + "/steps/" + list.form() + "/draft", list);
    }

    ListPage correctionPage(StepList list) {
        return page(DIRECTOR, home() + "/dossier/" + list.form() + "/correction", list);
    }

    private ListPage page(String person, String path, StepList list) {
        return new ListPage(
                api.mvc(), visitors.get(person), path, list.key(), list.name().key());
    }

    /** Completes a task without its page, and without the optional lists that carry nothing. */
    void pass(TaskView task) {
        FormSchema schema = forms.latest(task.form()).schema();
        creation.work(stage, task, data -> {
            schema.lists().stream()
                    .filter(it -> it.optional() && CarriedList.of(it).isEmpty())
                    .forEach(it -> data.remove(it.key()));
            schema.allFields()
                    .filter(FormField::holdsOrganisation)
                    .forEach(it -> nameOrganisations(data, it.key(), task.form()));
        });
    }

    /** An invented organisation gets a name that no other step or initiative has. */
    private void nameOrganisations(ObjectNode data, String key, String form) {
        for (JsonNode row : data.findParents(key)) {
            String name = row.path(key).asString("");
            if (!name.isEmpty() && !name.endsWith(surname)) {
                row.asObject().put(key, form.replace('-', ' ') + " " + surname);
            }
        }
    }

    void reopen(TaskView remarks, List<String> steps) {
        creation.work(stage, remarks, data -> steps.forEach(data.putArray("reopen")::add));
    }

    void vote(Vote vote) {
        creation.council(stage, vote);
    }

    void withdrawPledge(String purpose) {
        UUID pledge = get(home() + "/funding")
                .path("contributions")
                .valueStream()
                .filter(it -> it.path("purpose").asString().equals(purpose))
                .map(it -> UUID.fromString(it.path("id").asString()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no pledge for «" + purpose + "»"));
        api.call(
                200,
                stage.director(),
                "POST /api/contributions/" + pledge + "/withdraw",
                Map.of("grounds", "La entidad retiró su aporte"));
    }

    /** Reads the API. */
    JsonNode get(String path) {
        return api.get(stage.director(), "/api" + path);
    }

    String html(String path) {
        return api.page(stage.director(), path);
    }

    String home() {
        return "/initiatives/" + stage.initiative();
    }
}
