package org.hito.organisation.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimilarNameIndexTest {

    private static final double LEAST = 0.65;

    private final SimilarNameIndex names = new SimilarNameIndex(
            List.of("confecciones aurora ltda", "telares del valle de aburra", "bancolombia", "panaderia la espiga"));

    @ParameterizedTest
    @CsvSource({
        "confeciones aurora ltda, confecciones aurora ltda",
        "telares del valle de aburra sas, telares del valle de aburra",
        "panaderia la espigga, panaderia la espiga",
        "bancolonbia, ",
        "telares del norte, ",
        "academia de ciencias, "
    })
    void misspeltNameMatchesAndADifferentNameDoesNot(String asked, String near) {
        assertThat(names.mostSimilar(asked, LEAST).orElse(null)).isEqualTo(near);
    }

    /** Comparing every pair would take 2,500 million comparisons. */
    @Test
    @Timeout(60)
    @AtDepth(Depth.CI)
    void fiftyThousandNamesWithACommonPrefixGiveNoFalseMatches() {
        List<String> registered = IntStream.range(0, 50_000)
                .mapToObj("comercializadora agropecuaria del oriente %05d"::formatted)
                .toList();
        SimilarNameIndex many = new SimilarNameIndex(registered);

        long found = IntStream.range(50_000, 100_000)
                .mapToObj("comercializadora agropecuaria del oriente %05d"::formatted)
                .filter(it -> many.mostSimilar(it, LEAST).isPresent())
                .count();

        assertThat(found).as("among so many, another number is another firm").isZero();
        assertThat(many.mostSimilar("comercialisadora agropecuaria del oriente 00007", LEAST))
                .contains(registered.get(7));
    }
}
