package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.platform.BadInput;
import org.hito.platform.Sha256;

/**
 * What an auditor's sample is drawn from.
 *
 * @param ofExpenses false for a sample of decisions
 * @param size the maximum number to draw
 * @param to the last day, inclusive
 */
public record SampleCriteria(boolean ofExpenses, String seed, int size, LocalDate from, LocalDate to) {

    public static final int MAX_SIZE = 100;

    void requireValidSize() {
        if (size < 1 || size > MAX_SIZE) {
            throw new BadInput("problem.bad-limit", MAX_SIZE);
        }
    }

    /** The SHA-256 (hex) of {@code seed:id}. */
    String hash(UUID id) {
        return Sha256.hex(seed + ":" + id);
    }
}
