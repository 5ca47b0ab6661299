package org.hito.firms.question;

import java.math.BigDecimal;
import org.hito.firms.need.Contentment;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * What a firm says that an answer brought it: two questions.
 *
 * @param reached whether a firm that was called said anything
 * @param gained income or savings, in Colombian pesos
 */
public record RecordOutcomeForm(
        @Nullable Reached reached, @Nullable BigDecimal gained, @Nullable Contentment content) {}
