package org.hito.demo;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A demo storyline of dated actions. Actions on the same day run in the order in which the story lists them. */
class DatedActs implements Way {

    private final DemoActs acts;
    private final List<Act> told;

    DatedActs(DemoActs acts, List<Act> told) {
        this.acts = acts;
        this.told = told.stream().sorted(Comparator.comparing(Act::day)).toList();
    }

    /** @param alone as for {@link Way#alone} */
    record Act(String by, LocalDate day, boolean alone, Runnable what) {

        Act(String by, LocalDate day, Runnable what) {
            this(by, day, false, what);
        }
    }

    @Override
    public int length() {
        return told.size();
    }

    @Override
    public @Nullable Due first() {
        return due(0);
    }

    @Override
    public @Nullable Due goOn(Due due) {
        Act act = told.get(due.step());
        acts.run(act.by(), act.what());
        return due(due.step() + 1);
    }

    @Override
    public boolean alone(Due due) {
        return told.get(due.step()).alone();
    }

    private @Nullable Due due(int step) {
        if (step == told.size()) {
            return null;
        }
        Act act = told.get(step);
        return new Due(acts.on(act.day(), act.by()), step, 0);
    }
}
