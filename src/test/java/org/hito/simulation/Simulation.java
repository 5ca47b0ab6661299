package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.hito.platform.MovableClock;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/**
 * Lets invented people run a chamber for two years, with mistakes, and checks the invariants. One seed fixes the start, the people
 * and every choice. See {@code src/docs/developing/simulation.md}.
 */
public final class Simulation {

    /** The state of the installation before the first step. */
    public enum Start {
        /** No people and no data. The seed decides whether the first initiative is registered, or comes from a workbook. */
        EMPTY,
        /** What the last release has stored. */
        UPGRADED
    }

    private static final Path LOGS = Path.of("target", "simulation");
    private static final int STEPS_SHOWN = 25;

    private final long seed;
    private final Chamber chamber;
    private final Tasks tasks;
    private final PassingTime time;
    private final Corrections corrections;
    private final AccessInvariants access;
    private final ResubmissionInvariant resubmissions;
    private final DraftInvariant drafts;
    private final RevisionInvariant revisions;
    private final RecordedVoteInvariants recordedVotes;
    private final OwnWordsInvariant ownWords;
    private final PastStatementInvariant pastStatements;
    private final EngineInvariants engine;
    private final ApprovalInvariants approvals;
    private final Races races;
    private final int pairsPerTurn;

    /** Until when each person is on holiday. */
    private final Map<String, LocalDate> away = new HashMap<>();

    private final Map<Operation, Integer> tries = new HashMap<>();

    private Simulation(
            ApplicationContext context, Coverage coverage, long seed, int pairsPerTurn, EngineInvariants engine) {
        this.seed = seed;
        this.engine = engine;
        this.chamber = new Chamber(new Client(context, coverage), context.getBean(MovableClock.class), seed);
        this.tasks = new Tasks(chamber);
        this.time = new PassingTime(chamber, context);
        this.corrections = new Corrections(chamber);
        this.access = new AccessInvariants(chamber);
        this.resubmissions = new ResubmissionInvariant(chamber);
        this.drafts = new DraftInvariant(chamber);
        this.revisions = new RevisionInvariant(chamber);
        this.recordedVotes = new RecordedVoteInvariants(chamber, context);
        this.ownWords = new OwnWordsInvariant(chamber, context);
        this.pastStatements = new PastStatementInvariant(chamber, context);
        this.approvals = new ApprovalInvariants(chamber, context);
        this.races = new Races(chamber, tasks, corrections, coverage);
        this.pairsPerTurn = pairsPerTurn;
    }

    /**
     * @param pairsPerTurn how many pairs of operations race each time before days pass
     * @param replay the command that runs this seed again
     */
    static void run(
            ApplicationContext context,
            Coverage coverage,
            Start start,
            long seed,
            int days,
            int pairsPerTurn,
            String replay)
            throws IOException {
        try (EngineInvariants engine = new EngineInvariants(context)) {
            Simulation simulation = new Simulation(context, coverage, seed, pairsPerTurn, engine);
            List<String> steps = simulation.chamber.client.log();
            Path log =
                    Files.createDirectories(LOGS).resolve(start.name().toLowerCase(Locale.ROOT) + "-" + seed + ".log");
            try {
                simulation.play(start, days);
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "Seed %d failed: %s%nIts last steps, of %d in %s:%n%s%nReplay it with: %s"
                                .formatted(
                                        seed,
                                        failure.getMessage(),
                                        steps.size(),
                                        log,
                                        String.join(
                                                "\n",
                                                steps.subList(Math.max(0, steps.size() - STEPS_SHOWN), steps.size())),
                                        replay),
                        failure);
            } finally {
                Files.write(log, steps);
            }
        }
    }

    private void play(Start start, int days) throws IOException {
        List<Area> areas = Area.swarm(chamber);
        chamber.client.note("Areas: " + areas.stream().map(Area::name).toList());
        time.pass(start == Start.EMPTY ? chamber.between(1, 365) : 1);
        setUp(start, areas.stream().map(Area::name).toList());
        LocalDate end = chamber.today().plusDays(days);
        while (chamber.today().isBefore(end)) {
            for (int left = chamber.between(2, 8); left > 0; left--) {
                act(areas);
            }
            for (int left = pairsPerTurn; left > 0; left--) {
                race();
            }
            if (chamber.chance(20)) {
                checkOneInitiative();
                approvals.check();
                revisions.check();
                recordedVotes.check();
                ownWords.check();
            }
            time.pass(chamber.chance(88) ? chamber.between(1, 6) : chamber.between(15, 70));
            engine.check();
            pastStatements.check();
        }
        checkAllMoney();
        new Progress(chamber, time, engine::check).check();
        pastStatements.check();
        checkAllMoney();
        approvals.check();
        revisions.check();
        recordedVotes.check();
        ownWords.check();
        assertThat(chamber.read("/audit/verification")
                        .valueStream()
                        .filter(is("/whole", "false")
                                .or(it -> !it.path("differences").isEmpty())))
                .as("parts of the audit log that do not verify")
                .isEmpty();
        assertThat(chamber.read("/audit/alarms")).as("alarms").isEmpty();
        engine.checkNoDeadlock();
    }

    private void setUp(Start start, List<String> areas) {
        if (start == Start.EMPTY) {
            new Founding(chamber).run();
        }
        run(ModelOperations.ALLOW_ACTIVATION);
        if (start == Start.EMPTY) {
            if (areas.contains("requests")) {
                run(ModelOperations.ADD_REQUEST);
            }
            Operation first = chamber.chance(50) ? InitiativeOperations.REGISTER : ImportOperations.MOVE_IN;
            for (int tries = 0; chamber.all("/initiatives").isEmpty(); tries++) {
                assertThat(tries).as("tries to start an initiative").isLessThan(20);
                run(first);
            }
        }
    }

    private void act(List<Area> areas) {
        int roll = chamber.random.nextInt(100);
        try {
            if (roll < 32) {
                // Creation is a short part of a run, so its steps get more occasions than other areas.
                areas.stream()
                        .filter(it -> it.name().equals("phases") && chamber.chance(30))
                        .forEach(this::visit);
                work(areas);
            } else if (roll < 48) {
                tasks.ballots().stream().filter(it -> !isAway(it.person())).forEach(this::run);
            } else if (roll < 53) {
                run(corrections.later());
            } else if (roll < 54) {
                goOnHoliday(chamber.pick(Who.everybody(chamber)));
            } else {
                visit(chamber.pick(areas));
            }
        } catch (NoCandidate nothingToDo) {
            // The next step chooses something else.
        }
    }

    private void race() {
        try {
            races.runOne();
        } catch (NoCandidate nothingToDo) {
            run(InitiativeOperations.REGISTER);
        }
        engine.check();
    }

    private void visit(Area area) {
        for (int left = chamber.between(1, area.longestVisit()); left > 0; left--) {
            if (chamber.chance(35)) {
                tryRarest(area);
            } else {
                run(area.pick(chamber));
            }
        }
    }

    /** Some operations need a state that lasts only days, which a weighted choice would seldom meet. */
    private void tryRarest(Area area) {
        List<Operation> operations = new ArrayList<>(area.operations());
        Collections.shuffle(operations, chamber.random);
        operations.sort(Comparator.comparing(it -> tries.getOrDefault(it, 0)));
        for (Operation operation : operations) {
            if (run(operation)) {
                return;
            }
        }
    }

    /** One person does some of their tasks. Directors have the most. */
    private void work(List<Area> areas) {
        String person = chamber.pick(chamber.chance(50) ? directors() : Who.everybody(chamber));
        for (int left = chamber.between(1, 6); left > 0 && !isAway(person); left--) {
            JsonNode task = chamber.pick(Tasks.of(chamber, person));
            if (isEarly(task) && chamber.chance(95)) {
                continue;
            }
            run(tasks.attempt(chamber.chance(88) ? Tasks.COMPLETE : chamber.pick(Tasks.OTHER), person, task));
            if (is("/form", "submit-milestone", "plan-year", "report-year", "formulate-project")
                    .test(task)) {
                resubmissions.check();
                drafts.check(text(task, "/initiative/id"));
                // A new vote draws attention.
                areas.stream()
                        .filter(it -> it.name().equals("votes") && chamber.chance(60))
                        .forEach(this::visit);
                return;
            }
        }
    }

    /** People seldom report a quarter before it ends. If they did, no year would still be running when the next can be planned. */
    private boolean isEarly(JsonNode task) {
        return is("/form", "report-quarter").test(task)
                && text(task, "/due").compareTo(chamber.today().plusDays(20).toString()) > 0;
    }

    private List<String> directors() {
        return chamber.all("/initiatives").stream()
                .filter(is("/status", "CLOSED").negate())
                .map(it -> text(it, "/director"))
                .toList();
    }

    private void goOnHoliday(String person) {
        away.put(person, chamber.today().plusDays(chamber.between(7, 30)));
        chamber.client.note(person + " is away until " + away.get(person));
    }

    private boolean isAway(String person) {
        return chamber.today().isBefore(away.getOrDefault(person, LocalDate.MIN));
    }

    /** Returns whether there was an occasion to try it. */
    private boolean run(Operation operation) {
        Attempt attempt = new Attempt(chamber, operation);
        boolean regretted =
                !operation.creates.isEmpty() && chamber.mistake(operation.creates.equals("import") ? 35 : 12);
        Map<String, String> figures = regretted ? corrections.figures() : Map.of();
        Optional<Reply> response = run(attempt);
        response.ifPresent(it -> tries.merge(operation, 1, Integer::sum));
        if (operation == PhaseOperations.DRAFT
                && response.filter(Reply::succeeded).isPresent()) {
            drafts.checkSaved(attempt);
        }
        response.filter(Reply::succeeded)
                .filter(it -> !operation.creates.isEmpty())
                .flatMap(reply -> attempt.entered(operation.creates, reply))
                .ifPresent(record -> {
                    if (regretted) {
                        corrections.annulAtOnce(record, figures);
                        engine.check();
                    } else {
                        chamber.entered.add(record);
                    }
                });
        return response.isPresent();
    }

    private Optional<Reply> run(Attempt attempt) {
        Optional<Reply> reply = attempt.tryToRun();
        if (reply.isPresent()) {
            engine.check();
            if (chamber.chance(4) && !attempt.pages().isEmpty()) {
                String page = chamber.pick(attempt.pages());
                List.of(attempt.person(), chamber.pick(Who.everybody(chamber)))
                        .forEach(it -> new PageInvariant(chamber).check(it, page));
            }
        }
        return reply;
    }

    private void checkOneInitiative() {
        List<JsonNode> initiatives = chamber.all("/initiatives");
        initiatives.forEach(access::checkLeavers);
        initiatives.forEach(access::checkSummaries);
        chamber.all("/rounds").stream()
                .filter(is("/status", "OPEN", "WITHDRAWN"))
                .forEach(access::checkRecused);
        if (!initiatives.isEmpty() && chamber.chance(40)) {
            new MoneyInvariants(chamber, chamber.pick(initiatives)).check();
        }
    }

    private void checkAllMoney() throws IOException {
        byte[] report = chamber.client.download(Chamber.AUDITOR, "/portfolio/report?format=xlsx");
        for (JsonNode initiative : chamber.all("/initiatives")) {
            MoneyInvariants money = new MoneyInvariants(chamber, initiative);
            money.check();
            money.checkReport(report);
        }
    }
}
