package org.hito.workflow.validation;

import org.hito.testing.Mutator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FeelCellTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"not([1..20.5), >= 30)", "\"A\", \"B\"", "< date and time(\"2026-02-28T10:00:00\")", "true"})
    void aDamagedCellIsReadOrRejected(String valid) {
        Mutator.check(it -> it.text(valid), text -> {
            for (CustomVariables.Kind kind : CustomVariables.Kind.values()) {
                FeelCell.parse(text, kind);
                FeelCell.constant(text, kind);
            }
        });
    }
}
