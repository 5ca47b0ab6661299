package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * A change of a pledge, or the decision on an application.
 *
 * @param writtenOff zero unless it is a write-off
 * @param fields the keys, in the form {@code record-contribution}, of the terms that it changed
 * @param termsBefore see {@link PledgeTerms#terms}
 * @param purposeBefore null unless it is an amendment, as are {@code signedBefore} and {@code untilBefore}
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
        @Nullable String purposeBefore,
        @Nullable Boolean signedBefore,
        @Nullable LocalDate untilBefore,
        String grounds,
        UUID person,
        Instant at,
        boolean annulled) {

    /** The name under which write-offs are annulled. */
    static final String WRITE_OFF = "write-off";

    public enum Kind {
        CORRECTED,
        RESCHEDULED,
        WRITTEN_OFF,
        /** A form gave the pledge other terms, which count from that day. */
        AMENDED,
        AWARDED,
        REFUSED
    }

    public PledgeChange {
        writtenOff = NormalisedNumbers.number(writtenOff);
        amountBefore = NormalisedNumbers.number(amountBefore);
    }
}
