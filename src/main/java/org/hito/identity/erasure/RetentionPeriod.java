package org.hito.identity.erasure;

import org.hito.audit.record.RetentionClass;
import org.jspecify.annotations.Nullable;

/**
 * How long each category of data is retained. Its name, reason and end are described by the messages
 * {@code keeping.class.<NAME>}.
 */
public enum RetentionPeriod {
    /** For records of {@link RetentionClass#DECISIONS}. */
    DECISIONS(10),
    /** For records of {@link RetentionClass#MONEY}. */
    MONEY(10),
    WORK(10),
    TRAIL(null),
    ACCOUNTS(2),
    CONTACTS(1),
    MAILS(null),
    DRAFTS(null);

    private final @Nullable Integer years;

    /** @param years after the matter has ended, or null if the period is no number of years */
    RetentionPeriod(@Nullable Integer years) {
        this.years = years;
    }

    public @Nullable Integer years() {
        return years;
    }
}
