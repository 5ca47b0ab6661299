package org.hito.operation.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActionsContinuedTest {

    @Test
    void actionsAreRecognisedAfterReorderingRenamingOrRewording() {
        List<YearAction> earlier =
                List.of(action("Fair", "Stand"), action("Study", "Report"), action("Dropped", "List"));
        List<YearAction> planned =
                List.of(action("New", "Film"), action("Market study", "Report"), action("Fair", "Sales"));

        assertThat(ActionsContinued.match(earlier, planned).predecessors())
                .isEqualTo(Map.of(
                        planned.get(1).id(),
                        earlier.get(1).id(),
                        planned.get(2).id(),
                        earlier.get(0).id()));
    }

    @Test
    void onlyTheBestMatchContinuesAnAction() {
        YearAction earlier = action("Fair", "Stand");
        List<YearAction> planned =
                List.of(action("Congress", "Stand"), action("Fair", "Sales"), action("Fair", "Stand"));

        assertThat(ActionsContinued.match(List.of(earlier), planned).predecessors())
                .isEqualTo(Map.of(planned.get(2).id(), earlier.id()));
    }

    private static YearAction action(String name, String deliverable) {
        return YearAction.planned(
                StrategicAxis.INNOVATION,
                name,
                deliverable,
                "Ana",
                LocalDate.EPOCH,
                LocalDate.EPOCH,
                false,
                null,
                null);
    }
}
