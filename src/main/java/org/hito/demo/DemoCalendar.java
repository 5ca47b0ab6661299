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
import org.hito.demo.Way.Due;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Plays all demo storylines in chronological order, so that no history runs backwards. Commits each month together with the
 * position of each storyline, so that an interrupted startup can resume.
 */
@Component
@Profile("demo")
class DemoCalendar {

    private static final Logger LOG = LoggerFactory.getLogger(DemoCalendar.class);

    private final DemoActs acts;
    private final DemoParts parts;
    private final DemoProgress progress;
    private final TransactionTemplate transaction;
    private final ZoneId zone;

    DemoCalendar(
            DemoActs acts,
            DemoParts parts,
            DemoProgress progress,
            TransactionTemplate transaction,
            @Value("${hito.zone}") ZoneId zone) {
        this.acts = acts;
        this.parts = parts;
        this.progress = progress;
        this.transaction = transaction;
        this.zone = zone;
    }

    /** @param order breaks ties between steps that are due at the same moment */
    @Schema(name = "Waiting")
    private record Waiting(int order, String name, Way way, Due due) {

        boolean alone() {
            return way.alone(due);
        }

        int ahead() {
            return way.length() - due.step();
        }
    }

    /**
     * @param ways the storylines by name; each name starts with the name of its part
     * @param now later steps are left for real users
     */
    void play(Map<String, Way> ways, Instant now) {
        PriorityQueue<Waiting> waiting = waiting(ways);
        progress.begin(
                ways.values().stream().mapToInt(Way::length).sum(),
                waiting.stream().mapToInt(Waiting::ahead).sum());
        acts.goOnAfter(parts.last());
        while (!waiting.isEmpty()) {
            LocalDate month = month(waiting.element());
            transaction.executeWithoutResult(status -> together(waiting, month, now));
            if (waiting.isEmpty() || month(waiting.element()).getYear() > month.getYear()) {
                LOG.info("Demonstration: {} is there", month.getYear());
            }
        }
    }

    private PriorityQueue<Waiting> waiting(Map<String, Way> ways) {
        Map<String, @Nullable Due> standing = parts.standing();
        if (standing.isEmpty()) {
            Set<String> early = parts.early();
            ways.forEach((name, way) -> {
                if (!early.contains(name.split(":")[0])) {
                    standing.put(name, way.first());
                }
            });
            transaction.executeWithoutResult(status -> parts.keep(standing, Instant.EPOCH));
        }
        PriorityQueue<Waiting> waiting = new PriorityQueue<>(
                Comparator.comparing((Waiting it) -> it.due().at()).thenComparing(Waiting::order));
        ways.forEach((name, way) -> {
            Due due = standing.get(name);
            if (due != null) {
                waiting.add(new Waiting(waiting.size(), name, way, due));
            }
        });
        return waiting;
    }

    /** Plays the steps due in a month, stopping at a step that needs its own transaction. */
    private void together(PriorityQueue<Waiting> waiting, LocalDate month, Instant now) {
        Map<String, @Nullable Due> moved = new LinkedHashMap<>();
        boolean alone;
        do {
            Waiting it = waiting.remove();
            alone = it.alone();
            Due next = it.due().at().isAfter(now) ? null : goOn(it);
            moved.put(it.name(), next);
            progress.happened(next == null ? it.ahead() : next.step() - it.due().step());
            if (next != null) {
                waiting.add(new Waiting(it.order(), it.name(), it.way(), next));
            }
        } while (!alone
                && !waiting.isEmpty()
                && !waiting.element().alone()
                && !month(waiting.element()).isAfter(month));
        parts.keep(moved, acts.last());
    }

    private @Nullable Due goOn(Waiting it) {
        acts.goOn(it.due().at());
        return it.way().goOn(it.due());
    }

    private LocalDate month(Waiting it) {
        return LocalDate.ofInstant(it.due().at(), zone).withDayOfMonth(1);
    }
}
