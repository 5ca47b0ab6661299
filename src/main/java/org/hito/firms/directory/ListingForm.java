package org.hito.firms.directory;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The form data for a firm's entry in the business directory. A team member who adds the entry names the firm and says
 * how and when it consented; a firm that publishes its own ticks {@code agreed}.
 */
record ListingForm(
        @Nullable UUID firm,
        String offers,
        @Nullable String seeks,
        @Nullable String website,
        Listing.@Nullable ListingAgreement agreement,
        @Nullable LocalDate agreedOn,
        @Nullable Boolean agreed) {}
