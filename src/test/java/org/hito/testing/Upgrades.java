package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.platform.scheduling.UpgradeSteps;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs and checks the upgrade steps of a started application. */
public final class Upgrades {

    private Upgrades() {}

    /** Runs the step again, as on data that an earlier release left. It must succeed. */
    public static void repeat(ApplicationContext context, Class<? extends UpgradeStep> step) {
        context.getBean(JdbcTemplate.class)
                .update(
                        "DELETE FROM upgrade_step WHERE number = ?",
                        context.getBean(step).number());
        context.getBean(UpgradeSteps.class).runPending();
        assertAllDone(context);
    }

    public static void assertAllDone(ApplicationContext context) {
        List<Integer> numbers = context.getBeansOfType(UpgradeStep.class).values().stream()
                .map(UpgradeStep::number)
                .toList();
        assertThat(context.getBean(JdbcTemplate.class).queryForList("SELECT number FROM upgrade_step", Integer.class))
                .as("the upgrade steps that are done")
                .containsAll(numbers);
    }
}
