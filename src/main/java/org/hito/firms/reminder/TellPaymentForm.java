package org.hito.firms.reminder;

import java.time.LocalDate;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * The date on which a firm promises to pay.
 *
 * @param reached whether the firm answered, if it was called
 */
public record TellPaymentForm(
        @Nullable Reached reached,
        @Nullable LocalDate payOn,
        @Nullable String words) {}
