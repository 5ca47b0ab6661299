package org.hito.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Keeps slow tests out of the quick build. */
class DepthsTest {

    @Test
    void everyIntegrationTestChoosesItsDepth() {
        assertThat(Declared.matching((type, factory) ->
                        type.getClassMetadata().getClassName().endsWith("IT")))
                .as("Add @AtDepth; src/docs/developing/testing.md says how to choose")
                .isNotEmpty()
                .allMatch(it -> it.isAnnotationPresent(AtDepth.class));
    }
}
