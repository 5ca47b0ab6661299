package org.hito.dashboard.calendar;

import java.util.stream.Stream;
import org.hito.dashboard.calendar.Dated.Kind;
import org.hito.firms.service.Charge;
import org.hito.firms.service.ChargeList;
import org.springframework.stereotype.Component;

/** Until when firms pay for services, for those who record their payments. */
@Component
class PaymentDays {

    private final ChargeList charges;

    PaymentDays(ChargeList charges) {
        this.charges = charges;
    }

    Stream<Dated> of(DaysAsked days) {
        return charges.due(days.firsts(), days.lasts(), days.most()).stream().map(PaymentDays::dated);
    }

    private static Dated dated(Charge it) {
        return new Dated(
                Kind.PAYMENT,
                "payment-" + it.id(),
                it.payBy(),
                null,
                null,
                it.firm() + ": " + it.serviceName(),
                "/charges/" + it.id(),
                false);
    }
}
