package org.hito.finance.receivable.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.finance.receivable.Charge;
import org.hito.finance.receivable.ChargeChange;
import org.hito.finance.receivable.ChargeReader;
import org.hito.finance.receivable.ChargeReminders;
import org.hito.finance.receivable.Payment;
import org.hito.finance.receivable.web.ChargeJson.ChangeJson;
import org.hito.finance.receivable.web.ChargeJson.PaymentJson;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Ids;
import org.springframework.stereotype.Component;

/** Builds the view of a charge for pages and the REST API, with its payments and who recorded them. */
@Component
class ChargeViews implements ApiView<Charge, ChargeJson> {

    private final ChargeReader charges;
    private final ChargeReminders reminders;
    private final People people;
    private final Commands commands;

    ChargeViews(ChargeReader charges, ChargeReminders reminders, People people, Commands commands) {
        this.charges = charges;
        this.reminders = reminders;
        this.people = people;
        this.commands = commands;
    }

    static UUID id(String id) {
        return Ids.of(id, "problem.charge-not-found");
    }

    /** Returns the charge if the current user may read it. */
    Charge seen(String id) {
        return charges.get(id(id));
    }

    @Override
    public ChargeJson view(Charge it) {
        List<Payment> payments = charges.payments(it);
        List<ChargeChange> changes = charges.changes(it);
        Map<UUID, PersonView> recorders = people.all(Stream.concat(
                        payments.stream().map(Payment::recordedBy),
                        changes.stream().map(ChargeChange::person).filter(Objects::nonNull))
                .collect(Collectors.toSet()));
        return ChargeJson.of(
                it,
                payments.stream().map(paid -> json(paid, recorders)).toList(),
                changes.stream().map(change -> json(change, recorders)).toList(),
                reminders.of(it.id()),
                commands.may(it));
    }

    private static ChangeJson json(ChargeChange it, Map<UUID, PersonView> people) {
        PersonView by = it.person() == null ? null : people.get(it.person());
        return new ChangeJson(
                it.kind(),
                it.amountBefore(),
                it.payByBefore(),
                it.promisedFor(),
                it.grounds(),
                by == null ? null : by.username(),
                it.at());
    }

    private static PaymentJson json(Payment it, Map<UUID, PersonView> recorders) {
        PersonView recorder = recorders.get(it.recordedBy());
        return new PaymentJson(
                it.id(), it.day(), it.amount(), it.evidence(), recorder == null ? null : recorder.username());
    }
}
