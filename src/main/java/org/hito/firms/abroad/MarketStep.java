package org.hito.firms.abroad;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * One step of a firm in a market abroad.
 *
 * @param market country by its two letters of ISO 3166
 * @param evidence what shows it, in words
 * @param help what of the initiative helped, null for nothing
 */
public record MarketStep(
        UUID id,
        UUID initiative,
        Need.Firm firm,
        String market,
        MarketStage stage,
        LocalDate reachedOn,
        String evidence,
        @Nullable Help help,
        UUID person,
        Instant at) {

    /**
     * @param kind of thing, such as {@code SERVICE}
     * @param name as it was called on that day
     */
    public record Help(String kind, UUID id, String name) {}

    /** The country in the reader's language. */
    @JsonProperty
    public String marketName() {
        return name(market, LocaleContextHolder.getLocale());
    }

    static String name(String market, Locale reader) {
        return new Locale.Builder().setRegion(market).build().getDisplayCountry(reader);
    }
}
