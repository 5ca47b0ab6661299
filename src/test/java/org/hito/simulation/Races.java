package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Runs pairs of operations on one initiative at the same moment. Either side may be refused, but neither may end in a server
 * error, or be recorded after a closing that refuses it.
 */
final class Races {

    /** What ends something, so that later operations are refused. A ballot or a task can do that too. */
    private static final Pattern CLOSING = Pattern.compile(
            ".*/(withdraw|hold|trial|closed-years|cancel|close|count|recall|annul|drop|discard|retire|approve|ballot|complete)");

    /** Their effects are not all in one transaction, so they cannot be tried and rolled back. */
    private static final Pattern NOT_REVERSIBLE =
            Pattern.compile(".*(import|model-|migration|/community|/people|/signatures|/engine/).*");

    private static final Operation WITHDRAW = Operation.post("/initiatives/{initiative}/withdraw")
            .by(Who.DIRECTOR)
            .grounds();

    private static final List<Operation> ALL =
            Area.ALL.stream().flatMap(it -> it.operations().stream()).toList();

    private static final int MOST_TRIES = 40;
    private static final int LONGEST_HEAD_START_MILLIS = 25;

    private final Chamber chamber;
    private final Tasks tasks;
    private final Corrections corrections;
    private final Coverage coverage;

    private record Side(Attempt attempt, Call call) {}

    Races(Chamber chamber, Tasks tasks, Corrections corrections, Coverage coverage) {
        this.chamber = chamber;
        this.tasks = tasks;
        this.corrections = corrections;
        this.coverage = coverage;
    }

    /** Throws {@link NoCandidate} if there is no occasion for a pair. */
    void runOne() {
        JsonNode initiative = chamber.pick(chamber.all("/initiatives").stream()
                .filter(is("/status", "CLOSED").negate())
                .toList());
        int roll = chamber.random.nextInt(100);
        if (roll < 2) {
            run(side(initiative, () -> new Attempt(chamber, WITHDRAW)), againstClosing(initiative));
            return;
        }
        Side first = side(initiative, () -> favoured(initiative));
        run(
                first,
                roll < 45
                        ? onSameRecord(initiative, first)
                        : side(initiative, () -> chamber.chance(50) ? favoured(initiative) : any()));
    }

    /** A rejecting ballot closes the initiative too, and a new agenda item must not outlive it. */
    private Side againstClosing(JsonNode initiative) {
        return side(initiative, () -> switch (chamber.random.nextInt(3)) {
            case 0 -> ballot(initiative).variable("vote", "REJECT");
            case 1 ->
                attempt(it -> it.route.equals("POST /sessions")
                        || it.route.endsWith("/propose")
                        || it.route.endsWith("/items"));
            default -> any();
        });
    }

    private Attempt favoured(JsonNode initiative) {
        int roll = chamber.random.nextInt(100);
        if (roll < 22) {
            return attempt(it -> CLOSING.matcher(it.route).matches());
        }
        if (roll < 42) {
            return ballot(initiative);
        }
        if (roll < 52) {
            return chamber.chance(50) ? corrections.later() : attempt(it -> it.route.contains("/correct"));
        }
        return roll < 72 ? task(initiative) : any();
    }

    private Attempt any() {
        return new Attempt(chamber, chamber.pick(Area.ALL).pick(chamber));
    }

    private Attempt attempt(Predicate<Operation> wanted) {
        return new Attempt(chamber, chamber.pick(ALL.stream().filter(wanted).toList()));
    }

    private Attempt ballot(JsonNode initiative) {
        return chamber.pick(tasks.ballots().stream()
                .filter(it -> it.subject("round").path("item").toString().contains(text(initiative, "/id")))
                .toList());
    }

    private Attempt task(JsonNode initiative) {
        String person = chamber.chance(60) ? text(initiative, "/director") : chamber.pick(Who.everybody(chamber));
        JsonNode task = chamber.pick(Tasks.of(chamber, person).stream()
                .filter(is("/initiative/id", text(initiative, "/id")))
                .toList());
        return tasks.attempt(chamber.chance(85) ? Tasks.COMPLETE : chamber.pick(Tasks.OTHER), person, task);
    }

    /**
     * Without another operation on its records, the call races against itself, as after a double click. One that names no record
     * would only create two with the same name, by which the invariants tell records apart.
     */
    private Side onSameRecord(JsonNode initiative, Side first) {
        List<Attempt> sharing = new ArrayList<>();
        for (Operation operation : ALL) {
            Attempt attempt = new Attempt(chamber, operation);
            if (attempt.shareRecordsOf(first.attempt)) {
                sharing.add(attempt);
            }
        }
        Collections.shuffle(sharing, chamber.random);
        if (first.attempt.operation() == Tasks.VOTE && chamber.chance(60)) {
            return side(initiative, () -> ballot(initiative));
        }
        return sharing.stream()
                .flatMap(it -> prepared(initiative, () -> it).stream())
                .findFirst()
                .orElseGet(() -> first.call.route().contains("{") ? first : side(initiative, this::any));
    }

    private Side side(JsonNode initiative, Supplier<Attempt> choice) {
        return IntStream.range(0, MOST_TRIES)
                .boxed()
                .flatMap(it -> prepared(initiative, choice).stream())
                .findFirst()
                .orElseThrow(NoCandidate::new);
    }

    private static Optional<Side> prepared(JsonNode initiative, Supplier<Attempt> choice) {
        try {
            Attempt attempt = choice.get().within(initiative);
            return attempt.suitsInitiative() ? Optional.of(new Side(attempt, attempt.prepare())) : Optional.empty();
        } catch (NoCandidate none) {
            return Optional.empty();
        }
    }

    private void run(Side one, Side other) {
        boolean swapped = chamber.chance(50);
        Call first = (swapped ? other : one).call;
        Call second = (swapped ? one : other).call;
        Optional<Reply> secondRefused = refusal(first, second);
        Optional<Reply> firstRefused = refusal(second, first);

        Duration headStart = Duration.ofMillis(chamber.chance(50) ? 0 : chamber.between(1, LONGEST_HEAD_START_MILLIS));
        List<Client.Raced> raced = chamber.client.race(first, second, headStart);

        coverage.countPair(raced.stream().filter(it -> it.reply().succeeded()).count());
        long firstAt = raced.get(0).position();
        long secondAt = raced.get(1).position();
        if (firstAt > 0 && secondAt > 0) {
            assertThat((firstAt < secondAt ? secondRefused : firstRefused).map(Reply::summary))
                    .as("the refusal that the later call gets when it does not race")
                    .isEmpty();
        }
    }

    /** How a call is refused if it comes after a closing. */
    private Optional<Reply> refusal(Call closing, Call later) {
        boolean triable = CLOSING.matcher(closing.route()).matches()
                && Stream.of(closing, later)
                        .noneMatch(it -> NOT_REVERSIBLE.matcher(it.route()).matches());
        return triable ? chamber.client.tryInOrder(closing, later).filter(it -> !it.succeeded()) : Optional.empty();
    }
}
