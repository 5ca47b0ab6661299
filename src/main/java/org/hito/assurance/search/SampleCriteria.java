package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.Locale;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.problem.BadInput;

/**
 * What an auditor's sample is drawn from.
 *
 *
 * @param size the maximum number to draw
 * @param to the last day, inclusive
 */
public record SampleCriteria(Subject subject, String seed, int size, LocalDate from, LocalDate to) {

    public static final int MAX_SIZE = 100;

    /** What is drawn: the councils' decisions, gate decisions or expenses. */
    public enum Subject {
        DECISIONS,
        GATES,
        EXPENSES;

        /** The value of the query parameter {@code of}. */
        public String parameter() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean ofExpenses() {
        return subject == Subject.EXPENSES;
    }

    void requireValidSize() {
        if (size < 1 || size > MAX_SIZE) {
            throw new BadInput("problem.bad-limit", MAX_SIZE);
        }
    }

    /** The SHA-256 (hex) of {@code seed:id}. */
    String hash(Object id) {
        return DigestUtils.sha256Hex(seed + ":" + id);
    }
}
