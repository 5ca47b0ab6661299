package org.hito.platform.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.platform.scheduling.UpgradeStep.Work;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.Upgrades;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;

/** The steps of these tests borrow the numbers, and so the labels, of Hito's own. */
@HitoTest
class UpgradeStepsTest {

    private record Step(int number, Set<Integer> requires, Supplier<List<Work>> search) implements UpgradeStep {

        @Override
        public List<Work> find() {
            return search.get();
        }
    }

    private final List<String> changed = new ArrayList<>();
    private final Set<String> broken = new HashSet<>();

    @Autowired
    ApplicationContext application;

    @Autowired
    JobItems items;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Clock clock;

    private Api api;
    private UUID administrator;

    @BeforeEach
    void forgetTheSteps(@Autowired Community community, @Autowired MockMvc mvc, @Autowired As as) {
        api = new Api(mvc, as);
        administrator = community.person("operator", "ADMINISTRATOR");
        jdbc.sql("DELETE FROM upgrade_step").update();
    }

    @AfterEach
    void hitosOwnStepsSucceedOnANewInstallation() {
        application.getBean(UpgradeSteps.class).runPending();
        Upgrades.assertAllDone(application);
    }

    @Test
    void stepsRunInTheOrderOfTheirNumbersAndASecondStartRunsNone() {
        start(step(2, "c"), step(1, "a", "b"));
        start(step(2, "c"), step(1, "a", "b"));

        assertThat(changed).containsExactly("a", "b", "c");
    }

    @Test
    void aLaterReleaseRunsOnlyItsNewStep() {
        start(step(2, "a"));
        start(step(1, "new"), step(2, "a"));

        assertThat(changed).containsExactly("a", "new");
    }

    @Test
    void aFailedStepIsShownAndTriedAgainUntilItSucceeds() {
        broken.add("bad");
        start(step(1, "bad", "a"), step(2, "b"));

        assertThat(changed).containsExactly("a", "b");
        assertThat(done()).containsExactly(2);
        assertThat(api.page(administrator, "/")).contains("Pasos que fallaron y no avanzan: 1");
        assertThat(api.page(administrator, "/incidents"))
                .contains("Abrir el primer año de operación", "Paso de la actualización de Hito")
                .doesNotContain("Texto confidencial");
        assertThat(api.get(administrator, "/api/incidents").findValuesAsString("id"))
                .containsExactly("upgrade-1-bad");

        broken.clear();
        start(step(1, "bad"), step(2, "b"));

        assertThat(changed).containsExactly("a", "b", "bad");
        assertThat(done()).containsExactly(1, 2);
        assertThat(api.get(administrator, "/api/incidents")).isEmpty();
        assertThat(api.page(administrator, "/")).doesNotContain("Pasos que fallaron");
    }

    @Test
    void aFailedSearchIsShownAndStopsNeitherTheStartNorOtherSteps() {
        Step unreadable = new Step(1, Set.of(), () -> {
            throw new IllegalArgumentException("Texto confidencial");
        });

        start(unreadable, step(2, "a"));

        assertThat(done()).containsExactly(2);
        assertThat(api.page(administrator, "/incidents"))
                .contains("Abrir el primer año de operación", "IllegalArgumentException")
                .doesNotContain("Texto confidencial");
    }

    @Test
    void aStepWaitsForTheStepsThatItRequires() {
        Step dependent = new Step(2, Set.of(1), step(2, "b").search());
        broken.add("a");
        start(step(1, "a"), dependent);
        assertThat(changed).isEmpty();

        broken.clear();
        start(step(1, "a"), dependent);

        assertThat(changed).containsExactly("a", "b");
    }

    @Test
    void aFailureDisappearsWhenAnotherInstanceHasFinishedTheStep() {
        broken.add("a");
        start(step(1, "a"));
        assertThat(items.failures()).hasSize(1);
        jdbc.sql("INSERT INTO upgrade_step VALUES (1, now())").update();

        start(step(1, "a"));

        assertThat(items.failures()).isEmpty();
    }

    @Test
    void twoInstancesMayFinishOneStepAtOnce() {
        start(new Step(1, Set.of(), () -> {
            start(step(1, "a"));
            return List.of();
        }));

        assertThat(done()).containsExactly(1);
    }

    @Test
    void twoStepsCannotShareANumber() {
        assertThatIllegalStateException().isThrownBy(() -> start(step(1, "a"), step(1, "b")));
    }

    @Test
    void everyStepHasALabelAndRequiresOnlyEarlierSteps(@Autowired List<UpgradeStep> steps) {
        List<Integer> numbers = steps.stream().map(UpgradeStep::number).toList();

        assertThat(steps).isNotEmpty().allSatisfy(step -> {
            assertThat(application.getMessage("upkeep.job.upgrade-" + step.number(), null, null, Locale.ENGLISH))
                    .isNotBlank();
            assertThat(step.requires())
                    .isSubsetOf(
                            numbers.stream().filter(it -> it < step.number()).toList());
        });
    }

    private void start(UpgradeStep... steps) {
        new UpgradeSteps(List.of(steps), items, jdbc, clock).runPending();
    }

    private Step step(int number, String... records) {
        return new Step(
                number,
                Set.of(),
                () -> Stream.of(records)
                        .map(it -> new Work(new JobItem(it, null), () -> change(it)))
                        .toList());
    }

    private void change(String record) {
        if (broken.contains(record)) {
            throw new IllegalArgumentException("Texto confidencial");
        }
        changed.add(record);
    }

    private List<Integer> done() {
        return jdbc.sql("SELECT number FROM upgrade_step ORDER BY number")
                .query(Integer.class)
                .list();
    }
}
