package org.hito.firms.deal;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.form.FieldError;
import org.jspecify.annotations.Nullable;

/**
 * The form data for recording or correcting a firm's sale that did not result from a firm event. Only a correction has
 * an action and a reason; a removal has nothing else.
 */
record DirectDealForm(
        CorrectFirmEventResult.@Nullable Action action,
        @Nullable DealChannel channel,
        @Nullable String seller,
        @Nullable String buyer,
        @Nullable String what,
        @Nullable BigDecimal amount,
        @Nullable String currency,
        @Nullable LocalDate day,
        @Nullable String grounds) {

    Deal toDeal(UUID id, UUID initiative, Instant at, DealParties dealParties) {
        return new Deal(
                id,
                initiative,
                requireNonNull(channel),
                null,
                null,
                dealParties.firm(requireNonNull(seller)),
                dealParties.party(initiative, requireNonNull(buyer)),
                requireNonNull(what).strip(),
                requireNonNull(amount),
                requireNonNull(currency),
                requireNonNull(day),
                false,
                at);
    }

    List<FieldError> errors(UUID initiative, DealParties dealParties) {
        return dealParties.rejectSameParty(initiative, requireNonNull(seller), "buyer", requireNonNull(buyer));
    }
}
