package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.finance.receivable.ServiceIncome.Earned;
import org.hito.initiative.SettledThings;
import org.hito.organisation.register.AboutOrganisation;
import org.hito.organisation.register.Organisation;
import org.hito.platform.PageLimit;
import org.hito.platform.web.Amounts;
import org.hito.platform.web.Moments;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** On the page of a firm stands what it owes for services, and since when. */
@Component
@Order(3)
class OwedByFirm implements AboutOrganisation {

    private final ChargeList charges;
    private final ChargeTable table;
    private final SettledThings settled;
    private final Amounts amounts;
    private final Moments moments;
    private final MessageSource messages;

    OwedByFirm(
            ChargeList charges,
            ChargeTable table,
            SettledThings settled,
            Amounts amounts,
            Moments moments,
            MessageSource messages) {
        this.charges = charges;
        this.table = table;
        this.settled = settled;
        this.amounts = amounts;
        this.moments = moments;
        this.messages = messages;
    }

    @Override
    public Optional<Section> about(Organisation organisation) {
        ChargeList.Filter open = new ChargeList.Filter(null, organisation.id(), ChargeList.OPEN);
        List<Charge> owed = charges.page(open, null, PageLimit.DEFAULT).items();
        if (owed.isEmpty()) {
            return Optional.empty();
        }
        List<Earned> sums = charges.sums(open);
        String all =
                sums.stream().map(it -> amounts.of(it.due(), it.currency())).collect(Collectors.joining(" · "));
        return Optional.of(new Section(
                Topic.GOT,
                text("charge.of-firm"),
                text("charge.of-firm.sum", all),
                owed.stream().map(this::line).toList(),
                sums.stream()
                        .map(it -> new Figure(amounts.brief(it.due()), text("charge.of-firm.number", it.currency())))
                        .toList()));
    }

    /** The firm itself reads what it paid, too. */
    @Override
    public Optional<Section> toItself(Organisation organisation) {
        List<Charge> all = table.ofFirm(organisation.id());
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Map<String, BigDecimal> due = all.stream()
                .filter(it -> !it.settled() && !it.writtenOff())
                .collect(Collectors.groupingBy(
                        Charge::currency,
                        TreeMap::new,
                        Collectors.reducing(BigDecimal.ZERO, Charge::left, BigDecimal::add)));
        return Optional.of(new Section(
                Topic.GOT,
                text("charge.of-itself"),
                null,
                all.stream().map(this::told).toList(),
                due.entrySet().stream()
                        .map(it -> new Figure(amounts.brief(it.getValue()), text("charge.of-firm.number", it.getKey())))
                        .toList()));
    }

    private Line told(Charge it) {
        return it.settled()
                ? new Line(
                        it.serviceName(),
                        text("charge.line.paid", amounts.of(it.paid(), it.currency())),
                        "PAID",
                        null,
                        it.day())
                : new Line(it.serviceName(), line(it).note(), line(it).status(), null, it.day());
    }

    private Line line(Charge it) {
        String owed =
                text(words(it), amounts.of(it.left(), it.currency()), moments.day(it.day()), moments.day(it.payBy()));
        String collector = it.writtenOff() ? null : settled.told(it.initiative(), it.id());
        return new Line(
                it.serviceName(),
                collector == null ? owed : owed + ". " + collector,
                it.overdue() ? "LATE" : null,
                "/charges/" + it.id(),
                it.day());
    }

    private static String words(Charge it) {
        if (it.writtenOff()) {
            return "charge.line.written-off";
        }
        return it.overdue() ? "charge.line.overdue" : "charge.line.due";
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
