package org.hito.firms.deal;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.form.FieldError;

/** The form data for recording a firm's sale that did not result from a firm event. */
record DirectDealForm(
        DealChannel channel,
        String seller,
        String buyer,
        String what,
        BigDecimal amount,
        String currency,
        LocalDate day) {

    Deal toDeal(UUID id, UUID initiative, Instant at, DealParties dealParties) {
        return new Deal(
                id,
                initiative,
                channel,
                null,
                null,
                dealParties.firm(seller),
                dealParties.party(initiative, buyer),
                what.strip(),
                amount,
                currency,
                day,
                false,
                at);
    }

    List<FieldError> errors(UUID initiative, DealParties dealParties) {
        return dealParties.rejectSameParty(initiative, seller, "buyer", buyer);
    }
}
