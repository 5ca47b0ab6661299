package org.hito.creation.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.council.body.BodyKind;
import org.hito.council.rule.CouncilRule;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.Community;
import org.junit.jupiter.api.DynamicTest;
import org.springframework.context.ApplicationContext;

/** Plays seeded histories, and compares each with its twin. */
final class Routes {

    /** A run of this length must reach every kind of event. */
    private static final int LONG_RUN = 40;

    private final ApplicationContext context;
    private final List<List<StepList>> storylines;
    private final Set<Event> reached = EnumSet.noneOf(Event.class);

    Routes(ApplicationContext context, List<List<StepList>> storylines) {
        this.context = context;
        this.storylines = storylines;
        context.getBean(CreationFixture.class)
                .withCouncil(context.getBean(Community.class)
                        .council(BodyKind.PROMOTER_COUNCIL, "Consejo Promotor", 1, CouncilRule.SIMPLE)
                        .body());
    }

    /**
     * Plays {@code -Droute.histories} seeds from {@code -Droute.first}, or only {@code -Droute.seed}.
     *
     * @param possible the events that these storylines can have
     */
    Stream<DynamicTest> tests(int usualCount, Set<Event> possible) {
        Integer only = Integer.getInteger("route.seed");
        if (only != null) {
            return Stream.of(test(only));
        }
        int first = Integer.getInteger("route.first", 1);
        int count = Integer.getInteger("route.histories", usualCount);
        Set<Event> expected = count >= LONG_RUN
                ? possible
                : EnumSet.of(Event.DRAFTED_DURING_VOTE, Event.CORRECTED, Event.RETURNED, Event.REWORKED);
        return Stream.concat(
                IntStream.range(first, first + count).mapToObj(this::test),
                Stream.of(dynamicTest(
                        "the histories reach each kind of event",
                        () -> assertThat(reached).containsAll(expected))));
    }

    private DynamicTest test(int seed) {
        return dynamicTest("seed " + seed, () -> {
            Story story = new Story();
            try {
                play(seed, story);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(report(seed, story) + "\n  STOPPED: " + e, e);
            } finally {
                reached.addAll(story.events);
            }
            assertThat(story.faults).withFailMessage("%s", report(seed, story)).isEmpty();
        });
    }

    private void play(int seed, Story story) {
        List<StepList> storyline = storylines.get(Math.floorMod(seed - 1, storylines.size()));
        Chance chance = new Chance(seed);
        Workspace workspace = new Workspace(context, chance.surname);
        History history = new History(workspace, storyline, chance, story);
        history.play();

        story.tell("The twin is written in order");
        Workspace twin = new Workspace(context, new Chance(-seed).surname);
        new Twin(twin, history.lists, chance.surname).write();

        Outcome expected = Outcome.of(twin, storyline);
        assertThat(expected.subjects().values()).isNotEmpty().noneMatch(List::isEmpty);
        Outcome.of(workspace, storyline).differences(expected).forEach(it -> story.fault("%s", it));
    }

    private static String report(int seed, Story story) {
        return "Replay this history with -Droute.seed=" + seed + "\n" + story;
    }
}
