package org.hito.identity.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which setup step comes next on the way to the first session. */
class FirstStepsTest {

    private record Step(String name, boolean done, boolean canWait, boolean endsTheBeginning) implements FirstStep {

        @Override
        public String path() {
            return "/";
        }
    }

    @Test
    void theNextOneIsTheFirstThatCannotWait() {
        assertThat(FirstSteps.standing(List.of(
                        new Step("NAME", true, false, false),
                        new Step("MAIL", false, true, false),
                        new Step("COUNCIL", false, false, false),
                        new Step("SESSION", false, false, true))))
                .filteredOn(FirstSteps.FirstStepStanding::next)
                .extracting(FirstSteps.FirstStepStanding::name)
                .containsExactly("COUNCIL");
    }

    @Test
    void nothingIsLeftOnceACouncilHasMet() {
        assertThat(FirstSteps.standing(
                        List.of(new Step("NAME", false, false, false), new Step("SESSION", true, false, true))))
                .isEmpty();
    }
}
