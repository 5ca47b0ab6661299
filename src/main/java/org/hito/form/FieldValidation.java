package org.hito.form;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The constraints on a field's answer. Lengths count code points after trimming. Text fields always have a
 * {@code maxLength}.
 *
 * @param increment a number must be a multiple of this
 */
public record FieldValidation(
        boolean required,
        @Nullable Integer minLength,
        @Nullable Integer maxLength,
        @Nullable FieldPattern pattern,
        @Nullable BigDecimal min,
        @Nullable BigDecimal max,
        int decimalDigits,
        @Nullable BigDecimal increment) {}
