package org.hito.demo;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A script that builds demo data from a list of user actions, each with a date. The actions run in date order, and
 * those of the same day in list order.
 */
class DatedActions implements Storyline {

    private final DemoActionRunner runner;
    private final List<Action> actions;

    DatedActions(DemoActionRunner runner, List<Action> actions) {
        this.runner = runner;
        this.actions =
                actions.stream().sorted(Comparator.comparing(Action::day)).toList();
    }

    /** @param alone as for {@link Storyline#needsOwnTransaction} */
    record Action(String by, LocalDate day, boolean alone, Runnable what) {

        Action(String by, LocalDate day, Runnable what) {
            this(by, day, false, what);
        }
    }

    @Override
    public int length() {
        return actions.size();
    }

    @Override
    public @Nullable NextStep first() {
        return due(0);
    }

    @Override
    public @Nullable NextStep advance(NextStep nextStep) {
        Action action = actions.get(nextStep.step());
        runner.run(action.by(), action.what());
        return due(nextStep.step() + 1);
    }

    @Override
    public boolean needsOwnTransaction(NextStep nextStep) {
        return actions.get(nextStep.step()).alone();
    }

    private @Nullable NextStep due(int step) {
        if (step == actions.size()) {
            return null;
        }
        Action action = actions.get(step);
        return new NextStep(runner.timeOn(action.day(), action.by()), step, 0);
    }
}
