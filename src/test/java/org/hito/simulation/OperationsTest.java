package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Makes every new writing operation join the simulation. */
class OperationsTest {

    @Test
    void everyWritingOperationIsSimulatedOrHasAReason() {
        Set<String> simulated = Stream.of(
                        Area.ALL.stream().flatMap(it -> it.operations().stream()),
                        Tasks.OTHER.stream(),
                        Stream.of(Tasks.COMPLETE, Tasks.VOTE, Corrections.ANNUL, Corrections.CORRECT, Attempt.UPLOAD))
                .flatMap(it -> it)
                .flatMap(Operation::chain)
                .map(it -> Coverage.key(it.route))
                .collect(Collectors.toSet());

        assertThat(Coverage.operations()).containsAll(simulated);
        assertThat(Coverage.operations().stream()
                        .filter(it -> simulated.contains(it)
                                == NotSimulated.reason(it).isPresent()))
                .as("operations that need either a row in an Area or a reason in NotSimulated, and not both")
                .isEmpty();
    }
}
