package org.hito.firms.market;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * A stage that a firm reached in a foreign market.
 *
 * @param market the two-letter ISO 3166 country code
 * @param evidence a description of the evidence
 * @param help the initiative's service, project or event that helped, or null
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
     * @param kind such as {@code SERVICE}
     * @param name its name when the step was recorded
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
