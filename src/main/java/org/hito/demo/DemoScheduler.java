package org.hito.demo;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.hito.demo.Storyline.NextStep;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs the actions of all demo storylines (independent parts of the demo script) in date order, so that no history runs
 * backwards. It commits each simulated month together with the position of each storyline, so that an interrupted
 * startup can resume.
 */
@Component
@Profile("demo")
class DemoScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(DemoScheduler.class);

    private final DemoActionRunner runner;
    private final DemoStateTable demoStateTable;
    private final DemoProgress progress;
    private final TransactionTemplate transaction;
    private final ZoneId zone;

    DemoScheduler(
            DemoActionRunner runner,
            DemoStateTable demoStateTable,
            DemoProgress progress,
            TransactionTemplate transaction,
            @Value("${hito.zone}") ZoneId zone) {
        this.runner = runner;
        this.demoStateTable = demoStateTable;
        this.progress = progress;
        this.transaction = transaction;
        this.zone = zone;
    }

    /** @param order breaks ties between steps that are due at the same moment */
    @Schema(name = "Waiting")
    private record QueuedStep(int order, String name, Storyline way, NextStep due) {

        boolean alone() {
            return way.needsOwnTransaction(due);
        }

        int remainingSteps() {
            return way.length() - due.step();
        }
    }

    /**
     * @param ways the storylines by name; each name starts with the name of its part
     * @param now later steps are left for real users
     */
    void play(Map<String, Storyline> ways, Instant now) {
        PriorityQueue<QueuedStep> waiting = waiting(ways);
        progress.begin(
                ways.values().stream().mapToInt(Storyline::length).sum(),
                waiting.stream().mapToInt(QueuedStep::remainingSteps).sum());
        runner.continueAfter(demoStateTable.last());
        while (!waiting.isEmpty()) {
            LocalDate month = month(waiting.element());
            transaction.executeWithoutResult(status -> playMonth(waiting, month, now));
            if (waiting.isEmpty() || month(waiting.element()).getYear() > month.getYear()) {
                LOG.info("Created the demonstration data for {}", month.getYear());
            }
        }
    }

    private PriorityQueue<QueuedStep> waiting(Map<String, Storyline> ways) {
        Map<String, @Nullable NextStep> positions = demoStateTable.positions();
        if (positions.isEmpty()) {
            Set<String> early = demoStateTable.legacyParts();
            ways.forEach((name, way) -> {
                if (!early.contains(name.split(":")[0])) {
                    positions.put(name, way.first());
                }
            });
            transaction.executeWithoutResult(status -> demoStateTable.save(positions, Instant.EPOCH));
        }
        PriorityQueue<QueuedStep> waiting = new PriorityQueue<>(
                Comparator.comparing((QueuedStep it) -> it.due().at()).thenComparing(QueuedStep::order));
        ways.forEach((name, way) -> {
            NextStep due = positions.get(name);
            if (due != null) {
                waiting.add(new QueuedStep(waiting.size(), name, way, due));
            }
        });
        return waiting;
    }

    /** Plays the steps due in a month, stopping at a step that needs its own transaction. */
    private void playMonth(PriorityQueue<QueuedStep> waiting, LocalDate month, Instant now) {
        Map<String, @Nullable NextStep> moved = new LinkedHashMap<>();
        boolean alone;
        do {
            QueuedStep it = waiting.remove();
            alone = it.alone();
            NextStep next = it.due().at().isAfter(now) ? null : advance(it);
            moved.put(it.name(), next);
            progress.advance(
                    next == null ? it.remainingSteps() : next.step() - it.due().step());
            if (next != null) {
                waiting.add(new QueuedStep(it.order(), it.name(), it.way(), next));
            }
        } while (!alone
                && !waiting.isEmpty()
                && !waiting.element().alone()
                && !month(waiting.element()).isAfter(month));
        demoStateTable.save(moved, runner.last());
    }

    private @Nullable NextStep advance(QueuedStep it) {
        runner.advanceTo(it.due().at());
        return it.way().advance(it.due());
    }

    private LocalDate month(QueuedStep it) {
        return LocalDate.ofInstant(it.due().at(), zone).withDayOfMonth(1);
    }
}
