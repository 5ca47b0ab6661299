package org.hito.platform.problem;

/**
 * A warning about an API request that succeeded. A response whose {@code warnings} have another type receives it only if
 * that type has a static method {@code from(ApiWarning)}.
 *
 * @param code a stable constant; more may be added
 */
public record ApiWarning(String code, String text) {

    /** The field of a response that lists them. */
    public static final String FIELD = "warnings";
}
