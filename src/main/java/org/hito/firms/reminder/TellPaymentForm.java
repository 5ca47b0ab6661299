package org.hito.firms.reminder;

import java.time.LocalDate;
import org.hito.firms.need.RecordNeedForm.Reached;
import org.jspecify.annotations.Nullable;

/**
 * When a firm says it pays.
 *
 * @param reached whether a firm that was called said anything
 */
public record TellPaymentForm(@Nullable Reached reached, @Nullable LocalDate payOn, @Nullable String words) {}
