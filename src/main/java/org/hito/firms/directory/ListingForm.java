package org.hito.firms.directory;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The answers of the three listing forms. Only the team names the firm and says how and when it agreed; a firm ticks {@code agreed}. */
record ListingForm(
        @Nullable UUID firm,
        String offers,
        @Nullable String seeks,
        @Nullable String website,
        Listing.@Nullable ListingAgreement agreement,
        @Nullable LocalDate agreedOn,
        @Nullable Boolean agreed) {}
