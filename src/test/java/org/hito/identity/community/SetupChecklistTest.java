package org.hito.identity.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which step the setup checklist of a new installation shows next, and that it ends once a council has met. */
class SetupChecklistTest {

    private record Step(String name, boolean done, boolean canWait, boolean endsTheBeginning) implements SetupStep {

        @Override
        public String path() {
            return "/";
        }
    }

    @Test
    void nextStepIsTheFirstUnfinishedStepThatIsNotOptional() {
        assertThat(SetupChecklist.statuses(List.of(
                        new Step("NAME", true, false, false),
                        new Step("MAIL", false, true, false),
                        new Step("COUNCIL", false, false, false),
                        new Step("SESSION", false, false, true))))
                .filteredOn(SetupChecklist.SetupStepStatus::next)
                .extracting(SetupChecklist.SetupStepStatus::name)
                .containsExactly("COUNCIL");
    }

    @Test
    void checklistIsEmptyOnceACouncilHasMet() {
        assertThat(SetupChecklist.statuses(
                        List.of(new Step("NAME", false, false, false), new Step("SESSION", true, false, true))))
                .isEmpty();
    }
}
