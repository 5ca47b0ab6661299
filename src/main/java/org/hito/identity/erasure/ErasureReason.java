package org.hito.identity.erasure;

import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;

/** The reason for an erasure. The label is {@code keeping.ground.<NAME>}. */
public enum ErasureReason {
    /** The person asked for it. */
    REQUEST("Ley 1581 de 2012"),
    /** The retention period ended. */
    TIME_OVER("plazo cumplido · time over");

    private final String mark;

    ErasureReason(String mark) {
        this.mark = mark;
    }

    /** Parses a reason. Null, from a caller that offers no choice, means {@code REQUEST}; any other value must be valid. */
    public static ErasureReason of(@Nullable String name) {
        return name == null
                ? REQUEST
                : StoredEnum.find(ErasureReason.class, name)
                        .orElseThrow(() -> new BadInput("problem.erasure-without-ground"));
    }

    /** The text that replaces erased data. It appears within user input, so it is not translated for the reader. */
    String mark() {
        return mark;
    }
}
