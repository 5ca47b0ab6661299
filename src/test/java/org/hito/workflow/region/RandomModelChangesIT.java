package org.hito.workflow.region;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.ManagementService;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationScene.Stage;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.project.register.Projects;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.region.RandomChange.Answer;
import org.hito.workflow.task.FormCommands;
import org.hito.workflow.task.MyTasks.TaskView;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.node.ObjectNode;

/**
 * Each seed changes ten models at random. The check rejects some changes; the others are activated together, and an initiative runs through
 * its creation, a project and a year on them. {@code -Dmodel.changes=500} plays more.
 */
class RandomModelChangesIT extends ReleaseTestBase {

    private static final Logger LOG = LoggerFactory.getLogger(RandomModelChangesIT.class);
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
    private static final int MAX_MOVES = 400;

    @Autowired
    FormCommands commands;

    @Autowired
    Projects projects;

    @Autowired
    ManagementService jobs;

    @Autowired
    JdbcClient jdbc;

    private final Map<String, List<Answer>> answers = new HashMap<>();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("model.changes", Depth.of(10, 40)) / MODELS.size());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_change_is_rejected_with_its_cause_or_runs_to_the_end_as_drawn(int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<RandomChange> accepted = MODELS.stream()
                .map(it -> new RandomChange(it, random))
                .filter(it -> isAccepted(seed, it))
                .toList();
        Map<String, String> files = new HashMap<>();
        accepted.forEach(
                it -> it.model.files().forEach((name, content) -> files.put(name, new String(content, UTF_8))));
        activate(files);

        Stage stage = creation.registered();
        playUntilEndOf("initiative-lifecycle", stage, random);
        assertThat(creation.initiative(stage).status()).hasToString("OPERATING");
        playUntilEndOf("operating-year", stage, random);
        assertThat(creation.trail(stage)).contains("operation.year-closed");
        UUID project = propose(stage);
        playUntilEndOf("project-gating", stage, random);
        assertThat(projects.get(project).status()).hasToString("CLOSED");

        for (RandomChange change : accepted) {
            change.consequences().forEach((form, condition) -> assertThat(answersTo(form))
                    .as("%s", change)
                    .hasSameSizeAs(answersTo(change.question).stream()
                            .filter(condition)
                            .toList()));
        }
    }

    private static boolean isAccepted(int seed, RandomChange change) {
        List<ModelFault> faults = change.model.faults();
        LOG.info(
                "Seed {}: {}: {}",
                seed,
                change,
                faults.stream().map(ModelFault::key).toList());
        for (ModelFault fault : faults) {
            assertThat(fault.key()).as("%s: %s", change, fault).isNotIn("file-incomplete", "bpmn-unreadable");
            assertThat(fault.message(Locale.forLanguageTag("es"))).isNotEqualTo(fault.message(Locale.ENGLISH));
        }
        return faults.isEmpty();
    }

    /** Makes any of the moves that are open in the first instance of the process, or in what it has called. */
    private void playUntilEndOf(String process, Stage stage, Random random) {
        String root = jdbc.sql(
                        "SELECT proc_inst_id_ FROM act_ru_variable v JOIN act_re_procdef d ON d.id_ = v.proc_def_id_ WHERE v.text_ = ? AND d.key_ = ?")
                .params(stage.initiative().toString(), process)
                .query(String.class)
                .single();
        for (int move = 0; !idsUnder(root, "SELECT id FROM tree").isEmpty(); move++) {
            List<Runnable> moves = moves(root, stage, random);
            assertThat(moves)
                    .as("moves in %s at %s", process, idsUnder(root, "SELECT act_id_ FROM tree"))
                    .isNotEmpty();
            assertThat(move).isLessThan(MAX_MOVES);
            moves.get(random.nextInt(moves.size())).run();
        }
    }

    private List<Runnable> moves(String root, Stage stage, Random random) {
        List<Runnable> moves = new ArrayList<>();
        List<String> tasks = idsUnder(root, "SELECT t.id_ FROM act_ru_task t JOIN tree ON tree.id = t.execution_id_");
        creation.open(stage).stream()
                .filter(it -> tasks.contains(it.id()))
                .sorted(Comparator.comparing(TaskView::definition))
                .forEach(task -> moves.add(() -> creation.work(stage, task, data -> answer(data, random))));
        idsUnder(
                        root,
                        "SELECT j.id_ FROM act_ru_job j JOIN tree ON tree.id = j.execution_id_ WHERE j.handler_cfg_ LIKE '%Own%' ORDER BY j.handler_cfg_")
                .forEach(timer -> moves.add(() -> jobs.executeJob(timer)));
        if (idsUnder(root, "SELECT act_id_ FROM tree").contains("UserTask_VoteOnMilestone")) {
            moves.add(() -> creation.council(stage, random.nextInt(4) == 0 ? Vote.RETURN : Vote.APPROVE));
        }
        return moves;
    }

    private List<String> idsUnder(String root, String query) {
        return jdbc.sql(
                        """
                WITH RECURSIVE tree AS (
                    SELECT id_ AS id, act_id_ FROM act_ru_execution WHERE id_ = ?
                    UNION SELECT e.id_, e.act_id_ FROM act_ru_execution e JOIN tree ON tree.id IN (e.parent_id_, e.super_exec_))
                """
                                + query)
                .param(root)
                .query(String.class)
                .list();
    }

    private void answer(ObjectNode data, Random random) {
        data.propertyNames().stream()
                .filter(it -> it.endsWith("Ticked"))
                .findFirst()
                .ifPresent(key -> {
                    String form = key.replace("Ticked", "");
                    Answer answer =
                            new Answer(random.nextBoolean(), random.nextInt(11), random.nextBoolean() ? "LOW" : "HIGH");
                    data.put(key, answer.ticked())
                            .put(form + "Amount", answer.amount())
                            .put(form + "Risk", answer.risk());
                    answersTo(form).add(answer);
                });
    }

    private List<Answer> answersTo(String form) {
        return answers.computeIfAbsent(form, it -> new ArrayList<>());
    }

    private UUID propose(Stage stage) {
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
