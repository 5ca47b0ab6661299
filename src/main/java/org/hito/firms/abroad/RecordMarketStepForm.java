package org.hito.firms.abroad;

import java.time.LocalDate;

/**
 * What is known of a firm in a market.
 *
 * @param helped kind and id of what helped, or {@code NOTHING}
 */
record RecordMarketStepForm(
        String firm, String market, MarketStage stage, LocalDate reachedOn, String evidence, String helped) {}
