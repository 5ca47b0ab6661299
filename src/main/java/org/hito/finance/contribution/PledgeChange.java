package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * A correction, rescheduling or write-off of a pledge.
 *
 * @param writtenOff zero unless it is a write-off
 * @param fields the keys, in the form {@code record-contribution}, of the terms that it changed
 * @param termsBefore see {@link PledgeTerms#terms}
 */
public record PledgeChange(
        UUID id,
        UUID contribution,
        Kind kind,
        LocalDate day,
        BigDecimal writtenOff,
        List<String> fields,
        BigDecimal amountBefore,
        @Nullable LocalDate dueBefore,
        String termsBefore,
        String grounds,
        UUID person,
        Instant at,
        boolean annulled) {

    /** The name under which write-offs are annulled. */
    static final String WRITE_OFF = "write-off";

    public enum Kind {
        CORRECTED,
        RESCHEDULED,
        WRITTEN_OFF
    }

    public PledgeChange {
        writtenOff = NormalisedNumbers.number(writtenOff);
        amountBefore = NormalisedNumbers.number(amountBefore);
    }
}
