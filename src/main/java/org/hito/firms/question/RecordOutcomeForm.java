package org.hito.firms.question;

import java.math.BigDecimal;
import org.hito.firms.need.Contentment;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * The form data on what a firm gained from the initiative's response to its need, and how satisfied it is.
 *
 * @param reached whether the firm answered, if it was called
 * @param gained income or savings, in Colombian pesos
 */
public record RecordOutcomeForm(
        @Nullable Reached reached,
        @Nullable BigDecimal gained,
        @Nullable Contentment content) {}
