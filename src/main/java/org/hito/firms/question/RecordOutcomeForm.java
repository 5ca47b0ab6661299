package org.hito.firms.question;

import java.math.BigDecimal;
import org.hito.firms.need.Contentment;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * A firm's answers to the two questions on the outcome of an answered need.
 *
 * @param reached whether the firm answered, if it was called
 * @param gained income or savings, in Colombian pesos
 */
public record RecordOutcomeForm(
        @Nullable Reached reached, @Nullable BigDecimal gained, @Nullable Contentment content) {}
