package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Checks that, once the mistakes stop, cooperative people bring everything that is open to its end. They do their tasks with
 * favourable answers, apply the {@linkplain Operation#remedy remedies}, and wait. They cancel nothing.
 */
final class Progress {

    /** Ends an endless loop. One director takes the thirty or so initiatives of a release's data to their launch in fewer. */
    private static final int MOST_SWEEPS = 90;

    private static final int TASKS_IN_A_ROW = 12;
    private static final int TRIES_PER_REMEDY = 12;
    private static final int DAYS_OF_WAITING = 30;

    /** A little more than a year, which is the longest wait in the standard models. */
    private static final int MOST_WAITS = 14;

    private static final String YEAR = "a year of ";

    /** @param initiative empty for a matter of the whole community */
    private record Open(String id, String initiative, String description) {

        boolean isYear() {
            return description.startsWith(YEAR);
        }
    }

    private final Chamber chamber;
    private final Tasks tasks;
    private final PassingTime time;
    private final Runnable invariants;
    private final Map<String, String> refusals = new TreeMap<>();

    Progress(Chamber chamber, PassingTime time, Runnable invariants) {
        this.chamber = chamber;
        this.tasks = new Tasks(chamber);
        this.time = time;
        this.invariants = invariants;
    }

    void check() {
        chamber.setCareful(true);
        chamber.client.note("The mistakes stop");
        applyRemedies();
        List<Open> goals = open();
        int waits = 0;
        for (int sweep = 0; !goals.isEmpty(); sweep++) {
            assertThat(sweep < MOST_SWEEPS && waits <= MOST_WAITS)
                    .withFailMessage(
                            "Nobody can finish %s%nRefused: %s",
                            goals.stream().map(Open::description).toList(), refusals)
                    .isTrue();
            if (work(goals)) {
                waits = 0;
            } else {
                applyRemedies();
                time.pass(waits++ == 0 ? 1 : DAYS_OF_WAITING);
                invariants.run();
            }
            Set<String> stillOpen = open().stream().map(Open::id).collect(Collectors.toSet());
            goals = goals.stream().filter(it -> stillOpen.contains(it.id())).toList();
        }
    }

    /** Returns whether a task was completed. */
    private boolean work(List<Open> goals) {
        refusals.clear();
        boolean moved = false;
        for (String person : Who.everybody(chamber)) {
            Set<String> tried = new HashSet<>();
            for (int i = 0; i < TASKS_IN_A_ROW; i++) {
                Optional<JsonNode> task = Tasks.of(chamber, person).stream()
                        .filter(it -> serves(it, goals))
                        .filter(it -> !tried.contains(text(it, "/id")))
                        .min(Comparator.comparing(it -> text(it, "/created")));
                if (task.isEmpty()) {
                    break;
                }
                tried.add(text(task.get(), "/id"));
                moved |= complete(person, task.get());
            }
        }
        return moved;
    }

    /** Years follow each other for ever, so nobody plans one that began after the mistakes. */
    private static boolean serves(JsonNode task, List<Open> goals) {
        return !task.hasNonNull("initiative")
                || goals.stream()
                        .filter(it -> it.initiative().equals(text(task, "/initiative/id")))
                        .anyMatch(it -> !text(task, "/form").equals("plan-year")
                                || it.isYear()
                                || it.id().equals(text(task, "/id")));
    }

    private boolean complete(String person, JsonNode task) {
        Reply reply = tasks.attempt(Tasks.COMPLETE, person, task).run();
        invariants.run();
        if (!reply.succeeded()) {
            refusals.put(person + " " + text(task, "/name"), reply.summary());
            // The mistake may be in a draft from before.
            tasks.attempt(Tasks.UNDO_DRAFTS, person, task).tryToRun();
        }
        return reply.succeeded();
    }

    private void applyRemedies() {
        for (Operation remedy : Area.ALL.stream()
                .flatMap(it -> it.operations().stream())
                .filter(it -> it.remedy)
                .toList()) {
            Set<String> tried = new HashSet<>();
            for (int i = 0; i < TRIES_PER_REMEDY; i++) {
                Attempt attempt = new Attempt(chamber, remedy);
                if (attempt.path().filter(tried::add).isPresent()) {
                    if (attempt.tryToRun().isPresent() && remedy.repeated) {
                        tried.clear();
                    }
                    invariants.run();
                }
            }
        }
    }

    private List<Open> open() {
        List<Open> open = new ArrayList<>();
        for (JsonNode initiative : chamber.all("/initiatives")) {
            String id = text(initiative, "/id");
            String name = text(initiative, "/name");
            if (!is("/status", "OPERATING", "CLOSED").test(initiative)) {
                open.add(new Open(id, id, "the creation of " + name));
            }
            if (!is("/status", "CLOSED").test(initiative)) {
                add(
                        open,
                        "/initiatives/" + id + "/years",
                        is("/status", "CLOSED").negate(),
                        it -> id,
                        YEAR + name,
                        "/year");
            }
            add(open, "/initiatives/" + id + "/requests", is("/status", "OPEN"), it -> id, "the request", "/subject");
        }
        add(open, "/projects", is("/status", "ACTIVE", "HELD"), it -> text(it, "/initiative"), "the project", "/name");
        add(
                open,
                "/rounds",
                is("/status", "OPEN"),
                it -> text(it, "/item/initiative/id"),
                "the vote on",
                "/item/title");
        add(open, "/sessions", is("/status", "CONVENED", "OPEN"), it -> "", "the session of", "/planned");
        Who.everybody(chamber)
                .forEach(person -> Tasks.of(chamber, person)
                        .forEach(it -> open.add(new Open(
                                text(it, "/id"),
                                text(it, "/initiative/id"),
                                "the task " + text(it, "/name") + " of " + person))));
        return open;
    }

    private void add(
            List<Open> open,
            String list,
            Predicate<JsonNode> isOpen,
            Function<JsonNode, String> initiative,
            String kind,
            String name) {
        chamber.all(list).stream()
                .filter(isOpen)
                .forEach(it -> open.add(new Open(text(it, "/id"), initiative.apply(it), kind + " " + text(it, name))));
    }
}
