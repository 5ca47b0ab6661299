package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.RecordTypes;
import org.hito.command.CommandDefinition;
import org.hito.command.Commands;
import org.hito.finance.MoneyFixture;
import org.hito.journey.ApiClient;
import org.hito.journey.DemoUserDriver;
import org.hito.journey.ReadablePaths;
import org.hito.journey.SchemaFiller;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.workflow.task.command.FormCommand;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.UriTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Every form starts with the same values and options on its page and in the API. The forms come from the demonstration, from a
 * new initiative that a client takes to its end by the schemas alone, and from states that are set up for the rest.
 */
@DemoTest
@AtDepth(Depth.CI)
class SameInitialValuesTest {

    private record OpenTask(String person, JsonNode task) {
        String form() {
            return task.path("form").asString();
        }
    }

    private static final List<String> PEOPLE = List.of("director", "secretary", "chair", "admin", "auditor", "firm");
    private static final List<String> WORKERS = Stream.concat(
                    DemoUserDriver.TEAM.stream(), DemoUserDriver.COUNCIL.stream())
            .toList();
    private static final int RECORDS_TRIED = 12;
    private static final int MOST_TASKS = 300;

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    Commands commands;

    @Autowired
    RecordTypes types;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ApplicationContext context;

    @Autowired
    Clock clock;

    @Autowired
    AutowireCapableBeanFactory beans;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    private final FormComparison forms = new FormComparison();
    private final Map<String, PlainVisitor> visitors = new HashMap<>();
    private ApiClient client;

    /** Whether the journey takes the tasks of a project, and leaves those of the year. */
    private boolean inProject;

    @Test
    void everyFormStartsTheSameOnItsPageAndInTheApi() throws IOException {
        client = new ApiClient(port, as);

        compareCommands();
        compareOpenTasks();
        compareWhatTheDemonstrationLacks();
        compareFormsThatTheApiServesAsRecords();
        compareTheTasksOfAWholeLife();
        compareRareStates();

        Set<String> others = shippedForms();
        others.removeAll(forms.compared());
        assertThat(forms.differences()).isEmpty();
        assertThat(others).as("forms that were not reached").isEmpty();
    }

    /** Each command's form for the first record and person that can open it. */
    private void compareCommands() {
        Map<String, List<String>> paths =
                new ReadablePaths(mappings, types, jdbc, client, RECORDS_TRIED, Map.of()).byRoute();
        for (CommandDefinition<?, ?> command : commands.all()) {
            if (command.command() instanceof FormCommand && command.page() != null) {
                String route = command.page().path();
                for (String page : paths.getOrDefault(route, List.of())) {
                    String about = new UriTemplate(route).match(page).get("id");
                    if (ReadablePaths.UNKNOWN.equals(about)) {
                        break;
                    }
                    String api = "/api/forms/" + command.route().name() + (about == null ? "" : "?about=" + about);
                    if (PEOPLE.stream().anyMatch(it -> compareIfOffered(it, page, api))) {
                        break;
                    }
                }
            }
        }
    }

    private boolean compareIfOffered(String person, String page, String api) {
        ApiClient.Answer form = client.get(person, api);
        if (form.status() != 200) {
            return false;
        }
        if (form.body().at("/schema/id").asString().equals("deliver-service")) {
            compareDelivery(person, page, form.body());
        } else {
            forms.compare(open(person, page).form(), form.body());
        }
        return true;
    }

    /** The page asks for the firm first, and then shows the form with that one firm. */
    private void compareDelivery(String person, String page, JsonNode api) {
        assertThat(api.path("data").has("firm")).isFalse();
        ArrayNode firms = api.at("/schema/components")
                .valueStream()
                .filter(it -> it.path("key").asString("").equals("firm"))
                .findFirst()
                .orElseThrow()
                .withArrayProperty("values");
        String firm = firms.at("/0/value").asString();
        firms.removeIf(it -> !it.path("value").asString().equals(firm));
        api.withObjectProperty("data").put("firm", firm);
        forms.compare(open(person, page + "?firm=" + firm).form(), api);
    }

    private void compareOpenTasks() {
        openTasks()
                .filter(it -> !forms.compared().contains(it.form()))
                .forEach(it -> compareTask(it.person(), it.task()));
    }

    private Stream<OpenTask> openTasks() {
        return jdbc.queryForList("SELECT username FROM person ORDER BY 1", String.class).stream()
                .flatMap(person -> client.get(person, "/api/tasks?limit=200")
                        .body()
                        .path("items")
                        .valueStream()
                        .map(it -> new OpenTask(person, it)));
    }

    /** Returns the form. */
    private JsonNode compareTask(String person, JsonNode task) {
        String page = "/tasks/" + task.path("id").asString();
        JsonNode form = client.get(person, "/api" + page + "/form").must(200).body();
        PlainVisitor visitor = open(person, page);
        if (visitor.path().startsWith("/sessions/")) {
            new SessionPageComparison(forms, visitor).compare(form);
        } else {
            forms.compare(visitor.form(), form);
        }
        return form;
    }

    private void compareWhatTheDemonstrationLacks() {
        String id =
                jdbc.queryForObject("SELECT id::text FROM initiative WHERE name = 'Energía Eléctrica'", String.class);
        String home = "/api/initiatives/" + id;
        String about = "?initiative=" + id;

        String indicator =
                start("director", "define-indicator" + about, home + "/indicators", id, Map.of("known", "NO"));
        compareCommand("freeze-baseline", "/indicators/%s/baseline", indicator);

        String imported = start(
                "director", "bring-in-initiative", "/api/initiatives/brought-in", "", Map.of("phase", "STRUCTURING"));
        compareCommand("correct-arrival", "/initiatives/%s/arrival/correction", imported);
        compareCommand("record-minutes", "/initiatives/%s/arrival/minutes", imported);
        compareCommand("attach-study", "/initiatives/%s/arrival/study", imported);

        start("director", "convene-encounter" + about, home + "/encounters", id, Map.of());
        start("director", "request-enrolment" + about, home + "/enrolments", id, Map.of());
        start("auditor", "write-finding", "/api/findings", id, Map.of("entry", ""));
        List.of("answer-finding", "plan-meetings", "meet-condition").forEach(it -> completeOpen(it, id));
        compareOpenTasks();
    }

    /** The API does not serve these two forms, so a client starts from the record that they edit. */
    private void compareFormsThatTheApiServesAsRecords() {
        String task = read("/api/tasks")
                .path("items")
                .valueStream()
                .filter(it -> it.hasNonNull("initiative"))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
        JsonNode comment = client.post("director", "/api/comments/tasks/" + task, Map.of("text", "Falta el mapa"))
                .must(201)
                .body();
        String correction = "/records/comment/" + comment.path("id").asString() + "/correct";
        compareWithRecord("edit-comment", open("director", correction).form(), comment, "text");

        JsonNode firm = client.get("firm", "/api/firm").must(200).body();
        String page = "/firm/initiatives/" + firm.at("/initiatives/0/id").asString() + "/listing";
        Map<String, ?> data =
                Map.of("offers", "Motores", "seeks", "Cobre", "website", "https://ejemplo.org", "agreed", true);
        JsonNode listing = client.post("firm", "/api" + page, Map.of("data", data))
                .must(200)
                .body();
        compareWithRecord("publish-own-listing", open("firm", page).form(), listing, "offers", "seeks", "website");
    }

    private void compareWithRecord(String form, PlainForm page, JsonNode record, String... keys) {
        for (String key : keys) {
            forms.compare(
                    form,
                    page.parameters().get(key),
                    List.of(record.required(key).asString()));
        }
    }

    /** Runs last, because it adds people and councils and moves the clock. */
    private void compareRareStates() {
        beans.createBean(InitiativeFormStates.class).prepare();
        List<FormLocation> locations =
                new ArrayList<>(beans.createBean(FirmFormStates.class).prepare());
        locations.add(unvaluedExpense());
        locations.addAll(decisionsOnAnApplication());
        locations.addAll(beans.createBean(CouncilFormStates.class).prepare());

        // The earlier tokens and sessions have expired.
        client = new ApiClient(port, as);
        visitors.clear();
        for (FormLocation it : locations) {
            String person = jdbc.queryForObject("SELECT username FROM person WHERE id = ?", String.class, it.person());
            forms.compare(
                    open(person, it.page()).form(),
                    client.get(person, it.api()).must(200).body());
        }
        compareOpenTasks();
    }

    private List<FormLocation> decisionsOnAnApplication() {
        MoneyFixture money = new MoneyFixture(context);
        String id = money.application(1000);
        return List.of(
                new FormLocation(
                        money.stage.director(),
                        "/contributions/" + id + "/award",
                        "/api/forms/award-application?about=" + id),
                new FormLocation(
                        money.stage.director(),
                        "/contributions/" + id + "/refusal",
                        "/api/forms/refuse-application?about=" + id));
    }

    /** Only an earlier release could record such an expense. */
    private FormLocation unvaluedExpense() {
        MoneyFixture money = new MoneyFixture(context);
        String dollars = money.pledge(1000, "project", money.project(), "currency", "USD");
        money.receive(dollars, 1000);
        String expense = money.spend(dollars, 500, "pesoValue", 1);
        jdbc.update("DELETE FROM finance_peso_value WHERE entry = ?::uuid", expense);
        return new FormLocation(
                money.stage.director(),
                "/movements/" + expense + "/peso-value",
                "/api/forms/value-expense?about=" + expense);
    }

    private void compareCommand(String form, String page, String about) {
        forms.compare(open("director", page.formatted(about)).form(), read("/api/forms/" + form + "?about=" + about));
    }

    private void completeOpen(String form, String initiative) {
        OpenTask open =
                openTasks().filter(it -> it.form().equals(form)).findFirst().orElseThrow();
        complete(open.person(), open.task(), open.task().at("/initiative/id").asString(initiative), Map.of());
    }

    private void complete(String person, JsonNode task, String initiative, Map<String, ?> answers) {
        ObjectNode data = fill(compareTask(person, task), person, initiative, answers);
        client.post(person, "/api/tasks/" + task.path("id").asString() + "/complete", Map.of("data", data))
                .must(200);
    }

    private void compareTheTasksOfAWholeLife() {
        String id = start("register-initiative", "/api/initiatives");
        String home = "/api/initiatives/" + id;
        playUntil(id, Map.of("vote", "RETURN"), () -> isOpen(id, "answer-remarks"));
        for (String step : List.of("secure-resources", "design-organisation", "schedule-activities")) {
            playUntil(id, Map.of(), () -> isOpen(id, step));
            compareStep(id, "/steps/" + step + "/draft", "/steps/" + step + "/form");
            playUntil(id, Map.of(), () -> !isOpen(id, step));
            compareStep(id, "/dossier/" + step + "/correction", "/dossier/" + step + "/correction");
        }
        playUntil(id, Map.of(), () -> isOpen(id, "plan-year"));

        String project = "/api/projects/" + start("propose-project?initiative=" + id, home + "/projects");
        inProject = true;
        playUntil(id, Map.of("severalFirms", false), () -> isOpen(id, "decide-unmet"));
        playUntil(
                id,
                Map.of("severalFirms", true, "operativeTasks", "DIRECTION"),
                () -> isOpen(id, "answer-scope-flags"));
        playUntil(id, Map.of("decision", "RECYCLE"), () -> isOpen(id, "revise-idea"));
        playUntil(id, Map.of("decision", "HOLD"), () -> isOpen(id, "resume-project"));
        playUntil(id, Map.of(), () -> read(project).path("status").asString().equals("CLOSED"));
        inProject = false;

        playUntil(id, Map.of(), () -> read(home + "/years").path("items").size() == 2);
        playUntil(
                id,
                Map.of(),
                () -> read(home + "/years").at("/items/0/status").asString().equals("REPORTED"));
        playUntil(
                id,
                Map.of("vote", "REJECT"),
                () -> read(home).path("status").asString().equals("CLOSED"));
    }

    private void compareStep(String initiative, String page, String api) {
        String home = "/initiatives/" + initiative;
        forms.compare(open("director", home + page).form(), read("/api" + home + api));
    }

    private boolean isOpen(String initiative, String form) {
        return read("/api/tasks?initiative=" + initiative)
                .findValuesAsString("form")
                .contains(form);
    }

    private String start(String form, String path) {
        return start("director", form, path, "", Map.of());
    }

    /** Submits a command's form, and returns the id of the new record. */
    private String start(String person, String form, String path, String initiative, Map<String, ?> answers) {
        JsonNode blank = client.get(person, "/api/forms/" + form).must(200).body();
        return client.post(person, path, Map.of("data", fill(blank, person, initiative, answers)))
                .must(201)
                .body()
                .path("id")
                .asString();
    }

    /** @param answers replace those that the schemas suggest, by key */
    private void playUntil(String initiative, Map<String, ?> answers, BooleanSupplier done) {
        DemoUserDriver player = new DemoUserDriver(client, clock);
        for (int i = 0; !done.getAsBoolean(); i++) {
            assertThat(i).isLessThan(MOST_TASKS);
            OpenTask next = WORKERS.stream()
                    .flatMap(person -> player.tasks(person, initiative).stream().map(it -> new OpenTask(person, it)))
                    .filter(it -> it.task().hasNonNull("project") == inProject)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("Nobody has a task"));
            complete(next.person(), next.task(), initiative, answers);
        }
    }

    private ObjectNode fill(JsonNode form, String person, String initiative, Map<String, ?> answers) {
        return new SchemaFiller(
                        () -> client.upload(person, initiative, "soporte.pdf", ApiClient.PDF)
                                .must(201)
                                .body()
                                .path("id")
                                .asString(),
                        (field, initial, list, row) -> {
                            Object answer = answers.get(field.path("key").asString());
                            return answer == null ? null : JsonMapper.shared().valueToTree(answer);
                        },
                        clock)
                .fill(form);
    }

    private JsonNode read(String path) {
        return client.get("director", path).must(200).body();
    }

    private PlainVisitor open(String person, String page) {
        return visitors.computeIfAbsent(person, it -> new PlainVisitor(port, as.session(it)))
                .open(page);
    }

    private static Set<String> shippedForms() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("forms"))) {
            return files.map(it -> it.getFileName().toString())
                    .filter(it -> it.endsWith(".form"))
                    .map(it -> it.replace(".form", ""))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
