package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.FormInvalid;
import org.hito.form.FormOption;
import org.hito.platform.problem.StateConflict;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.project.register.Projects;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.history.HistoryCheck;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.validation.ModelPathAssertions.OpenTask;
import org.hito.workflow.validation.RandomChange.Answer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base class of tests of randomly customised BPMN models. Ten models are changed at random, and the changes that pass
 * validation are activated as a release. An initiative then runs through its creation, an operating year and a project; such
 * a run is called a history. {@code -Dmodel.changes=500} and {@code -Dmodel.histories=60} run more seeds, and
 * {@code -Dmodel.first-seed=17} sets the first.
 */
abstract class RandomHistoriesTestBase extends ReleaseTestBase {

    private static final Logger LOG = LoggerFactory.getLogger(RandomHistoriesTestBase.class);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final List<String> MODELS = List.of(
            "creation/initiative-lifecycle",
            "creation/phase-mobilisation",
            "creation/phase-strategy",
            "creation/phase-structuring",
            "creation/phase-implementation",
            "council/council-approval",
            "operation/operating-year",
            "project/project-gating",
            "project/project-stage",
            "project/project-gate");
    private static final int MAX_EVENTS = 400;
    private static final int FIRST_SEED = Integer.getInteger("model.first-seed", 0);
    private static final int RELEASES = 2;
    private static final int ATTEMPTS = 2;
    private static final int HISTORIES = Integer.getInteger("model.histories", Depth.of(2, 500));
    private static final int INITIATIVES_PER_COMMUNITY = Math.min(20, HISTORIES);

    /** On average, the active release changes once while each initiative makes so many moves. */
    private static final int MOVES_PER_RELEASE = 11;

    /** On average, an initiative that missed a release migrates after so many moves. */
    private static final int MOVES_PER_MIGRATION = 2;

    @Autowired
    FormCommands commands;

    @Autowired
    Projects projects;

    @Autowired
    ManagementService management;

    @Autowired
    RepositoryService repository;

    @Autowired
    HandleTask handle;

    @Autowired
    HistoryCheck history;

    @Autowired
    JdbcClient jdbc;

    private final List<RandomChange> changes = new ArrayList<>();

    /** A failure ends only its own history, so that one run shows them all. */
    private final List<String> failures = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("model.changes", Depth.of(10, 40)) / MODELS.size())
                .map(it -> FIRST_SEED + it);
    }

    static IntStream communities() {
        return IntStream.range(0, HISTORIES / INITIATIVES_PER_COMMUNITY).map(it -> FIRST_SEED + it);
    }

    /** Runs one initiative on one random release. */
    void assertHistoryRunsAsDrawn(int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        activate(randomRelease(0, 1, random));

        Life life = new Life("Seed " + seed, random);
        while (!life.isOver()) {
            life.advance();
        }

        assertThat(failures).isEmpty();
    }

    /** Several initiatives share an installation that switches back and forth between releases. Each migrates at other moments. */
    void assertCommunityRunsAsDrawn(int seed) {
        Random random = new Random(new SplittableRandom(seed).split().nextLong());
        List<UUID> choice = new ArrayList<>(List.of(releases.active().id()));
        for (int release = 1; release <= RELEASES; release++) {
            choice.add(
                    activateUnchecked(randomRelease(release, ATTEMPTS, random)).id());
        }
        List<Life> lives = new ArrayList<>();
        for (int number = 1; number <= INITIATIVES_PER_COMMUNITY; number++) {
            lives.add(new Life("Seed %d, initiative %d".formatted(seed, number), new Random(random.nextLong())));
        }

        while (!lives.isEmpty()) {
            if (random.nextInt(MOVES_PER_RELEASE) == 0) {
                int number = random.nextInt(choice.size());
                UUID release = choice.get(number);
                if (!release.equals(releases.active().id())) {
                    creation.inTransaction(() -> activation.execute(releases.get(release)));
                }
                lives.forEach(it -> it.offer(release, number));
            }
            lives.forEach(Life::advance);
            lives.removeIf(Life::isOver);
        }

        assertThat(failures).isEmpty();
    }

    /** @param attempts how many changes are tried on each model until the check accepts one */
    private Map<String, String> randomRelease(int number, int attempts, Random random) {
        Map<String, String> files = new HashMap<>();
        for (String model : MODELS) {
            Stream.generate(() -> new RandomChange(model, number, random))
                    .limit(attempts)
                    .filter(RandomHistoriesTestBase::isAccepted)
                    .findFirst()
                    .ifPresent(change -> {
                        changes.add(change);
                        change.model.files().forEach((name, content) -> files.put(name, new String(content, UTF_8)));
                    });
        }
        return files;
    }

    private static boolean isAccepted(RandomChange change) {
        List<ModelFault> faults = change.model.faults();
        LOG.info("{}: {}", change, faults.stream().map(ModelFault::key).toList());
        for (ModelFault fault : faults) {
            assertThat(fault.key()).as("%s: %s", change, fault).isNotIn("file-incomplete", "bpmn-unreadable");
            assertThat(fault.message(Locale.forLanguageTag("es"))).isNotEqualTo(fault.message(Locale.ENGLISH));
        }
        return faults.isEmpty();
    }

    /** One initiative, whose moves are chosen at random. */
    private final class Life {

        private final String name;
        private final Random random;
        private final Stage stage = creation.registered();
        private final ModelPathAssertions modelPathAssertions =
                new ModelPathAssertions(jdbc, repository, stage.initiative());
        private final String path = "/initiatives/" + stage.initiative();
        private final List<String> log = new ArrayList<>();
        private final Deque<String> processes =
                new ArrayDeque<>(List.of("initiative-lifecycle", "operating-year", "project-gating"));
        private String root = firstInstance();
        private @Nullable UUID offered;
        private @Nullable UUID project;
        private int migrations;

        Life(String name, Random random) {
            this.name = name;
            this.random = random;
        }

        boolean isOver() {
            return processes.isEmpty();
        }

        /** The release has been activated. The initiative mostly migrates to it, sooner or later. */
        void offer(UUID release, int number) {
            log.add("release " + number);
            offered = random.nextInt(4) > 0 ? release : null;
        }

        void advance() {
            try {
                if (idsUnder(root, "SELECT id FROM tree").isEmpty()) {
                    endProcess();
                } else if (offered != null && random.nextInt(MOVES_PER_MIGRATION) == 0) {
                    migrate(offered, random.nextInt(4) == 0 ? "WAIVE" : "CATCH_UP");
                    offered = null;
                } else {
                    move();
                }
            } catch (RuntimeException | AssertionError failure) {
                Object cause = failure instanceof FormInvalid invalid ? invalid.errors() : failure;
                LOG.error("{} failed\nChanges: {}\nMoves: {}", name, changes, log, failure);
                failures.add(name + ": " + cause);
                processes.clear();
            }
        }

        private void endProcess() {
            switch (processes.pop()) {
                case "initiative-lifecycle" -> {
                    assertThat(creation.initiative(stage).status()).hasToString("OPERATING");
                    root = firstInstance();
                }
                case "operating-year" -> {
                    assertThat(creation.auditEvents(stage)).contains("operation.year-closed");
                    project = propose();
                    root = firstInstance();
                }
                default -> assertWholeHistory();
            }
        }

        private void assertWholeHistory() {
            assertThat(projects.get(project).status()).hasToString("CLOSED");
            assertListsOpen();
            modelPathAssertions.assertNoStepLeftOut();
            assertThat(history.of(List.of(stage.initiative().toString(), project.toString()), List.of()))
                    .isEmpty();
            LOG.info("{} ran as drawn: {} events, {} migrations", name, log.size(), migrations);
        }

        private String firstInstance() {
            return jdbc.sql("""
                            SELECT proc_inst_id_ FROM act_ru_variable v JOIN act_re_procdef d ON d.id_ = v.proc_def_id_
                            WHERE v.text_ = ? AND d.key_ = ?
                            """)
                    .params(stage.initiative().toString(), processes.peek())
                    .query(String.class)
                    .single();
        }

        /** Makes any of the moves that are open in the current process, or in what it has called. */
        private void move() {
            List<Runnable> moves = moves();
            assertThat(moves)
                    .as("moves in %s at %s", processes.peek(), idsUnder(root, "SELECT act_id_ FROM tree"))
                    .isNotEmpty();
            assertThat(log).hasSizeLessThan(MAX_EVENTS);
            pick(moves).run();
        }

        private List<Runnable> moves() {
            List<Runnable> moves = new ArrayList<>();
            List<String> tasks =
                    idsUnder(root, "SELECT t.id_ FROM act_ru_task t JOIN tree ON tree.id = t.execution_id_");
            creation.open(stage).stream()
                    .filter(it -> tasks.contains(it.id()))
                    .sorted(Comparator.comparing(TaskView::definition))
                    .forEach(task -> moves.add(() -> work(task)));
            idsUnder(root, """
                            SELECT j.id_ FROM act_ru_job j JOIN tree ON tree.id = j.execution_id_
                            WHERE j.handler_cfg_ LIKE '%Own%' ORDER BY j.handler_cfg_
                            """)
                    .forEach(timer -> moves.add(() -> {
                        log.add("timer");
                        management.executeJob(timer);
                    }));
            if (idsUnder(root, "SELECT act_id_ FROM tree").contains("UserTask_VoteOnMilestone")) {
                moves.add(this::vote);
            }
            return moves;
        }

        private void vote() {
            Vote vote = random.nextInt(4) == 0 ? Vote.RETURN : Vote.APPROVE;
            log.add(vote.name());
            creation.council(stage, vote);
        }

        private void work(TaskView view) {
            List<OpenTask> before = modelPathAssertions.openTasks();
            OpenTask task = before.stream()
                    .filter(it -> it.id().equals(view.id()))
                    .findFirst()
                    .orElseThrow();
            log.add((task.catchUp() ? "catch up on " : "") + task.form());
            Answer answer = new Answer(random.nextBoolean(), random.nextInt(11), pick(List.of("LOW", "HIGH")));
            try {
                creation.work(stage, view, data -> fill(task, answer, data));
            } catch (StateConflict rejected) {
                assertThat(rejected).hasMessage("problem.migration.catch-up-first");
                assertThat(before).anyMatch(OpenTask::catchUp);
                return;
            }
            List<OpenTask> opened = new ArrayList<>(modelPathAssertions.openTasks());
            opened.removeAll(before);
            modelPathAssertions.assertFollow(task, opened);
            if (!task.element().equals("UserTask_ReworkStep")) {
                assertConsequences(task, answer, opened);
            }
            if (task.form().equals("answer-remarks")) {
                assertListsOpen();
            }
        }

        private void fill(OpenTask task, Answer answer, ObjectNode data) {
            String form = task.form();
            if (form.startsWith("own")) {
                data.put(form + "Ticked", answer.ticked())
                        .put(form + "Amount", answer.amount())
                        .put(form + "Risk", answer.risk());
            } else if (form.equals("decide-gate") && random.nextInt(5) == 0) {
                data.put("decision", "RECYCLE").put("grounds", "Faltan datos");
            } else if (form.equals("formulate-project")) {
                // A firm must contribute. The client's usual name may already be registered as a public body.
                data.path("contributions").forEach(it -> ((ObjectNode) it).put("contributor", "Tejidos del Norte"));
            } else if (form.equals("answer-remarks")) {
                ArrayNode reopen = data.putArray("reopen");
                options(task, "reopen").stream()
                        .filter(it -> it.startsWith("own") || random.nextInt(6) == 0)
                        .forEach(reopen::add);
            }
        }

        private List<String> options(OpenTask task, String field) {
            return creation.as(stage.director(), () -> handle.form(task.id())).schema().field(field).stream()
                    .flatMap(it -> it.options().stream())
                    .map(FormOption::value)
                    .toList();
        }

        private void assertConsequences(OpenTask task, Answer answer, List<OpenTask> opened) {
            changes.stream()
                    .filter(it -> it.question.equals(task.form()))
                    .forEach(change -> change.consequences()
                            .forEach((form, condition) -> assertThat(opened)
                                    .as("%s after %s", form, answer)
                                    .filteredOn(it -> it.form().equals(form))
                                    .hasSize(condition.test(answer) && !isWaived(task, change, form) ? 1 : 0)));
        }

        /** A later migration can waive the steps that follow an open catch-up task. */
        private boolean isWaived(OpenTask task, RandomChange change, String form) {
            return task.catchUp()
                    && modelPathAssertions.openTasks().stream()
                            .noneMatch(it -> it.form().equals(form))
                    && change.model.process().getChildElementsByType(UserTask.class).stream()
                            .anyMatch(it ->
                                    form.equals(it.getCamundaFormRef()) && modelPathAssertions.isWaived(it.getId()));
        }

        private void migrate(UUID release, String skipped) {
            JsonNode rehearsal = call("/migration/rehearsal", Map.of("release", release));
            List<String> effects = rehearsal
                    .path("changes")
                    .valueStream()
                    .filter(it -> !it.path("kind").asString().equals("PROCESS_MIGRATED"))
                    .map(it -> it.path("kind").asString() + " "
                            + it.path("element").asString())
                    .toList();
            log.add(skipped + effects);
            if (rehearsal.path("possible").asBoolean()) {
                assertThat(call("/migration", Map.of("release", release, "grounds", "Cambio", "skipped", skipped)))
                        .isEqualTo(rehearsal);
                migrations++;
                if (!effects.isEmpty()) {
                    assertListsOpen();
                }
            } else {
                assertThat(rehearsal.toString()).as("a technical failure").doesNotContain("servidor");
            }
        }

        private void assertListsOpen() {
            for (String list : List.of("/inbox", path, "/api/tasks", "/api" + path + "/processes")) {
                var person = list.startsWith("/api") ? as.person(stage.director()) : as.visitor(stage.director());
                org.hito.testing.Answer.of(mvc, 200, get(list).with(person));
            }
        }

        private JsonNode call(String command, Map<String, ?> body) {
            return JSON.readTree(org.hito.testing.Answer.of(
                    mvc,
                    200,
                    post("/api" + path + command).with(as.person(stage.director())),
                    JSON.writeValueAsString(body)));
        }

        private <T> T pick(List<T> options) {
            return options.get(random.nextInt(options.size()));
        }

        private UUID propose() {
            return creation.as(stage.director(), () -> {
                var form = creation.inTransaction(() -> commands.form(ProposeProjectStart.class, stage.initiative()));
                return commands.submit(
                                ProposeProjectStart.class,
                                stage.initiative(),
                                stage.client().answer(form.schema(), form.initial()))
                        .id();
            });
        }
    }

    private List<String> idsUnder(String root, String query) {
        return jdbc.sql("""
                WITH RECURSIVE tree AS (
                    SELECT id_ AS id, act_id_ FROM act_ru_execution WHERE id_ = ?
                    UNION SELECT e.id_, e.act_id_ FROM act_ru_execution e JOIN tree ON tree.id IN (e.parent_id_, e.super_exec_))
                """ + query).param(root).query(String.class).list();
    }
}
