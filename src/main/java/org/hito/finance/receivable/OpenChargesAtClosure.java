package org.hito.finance.receivable;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.InitiativeEndedInOrder;
import org.hito.initiative.OpenAtEnd;
import org.hito.initiative.Settled;
import org.hito.initiative.SettledThings;
import org.hito.platform.web.Amounts;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Lists the charges still open when an initiative closes. Each is either handed over for collection or written off. */
@Component
class OpenChargesAtClosure implements OpenAtEnd {

    private final ChargeList charges;
    private final WriteOffCharge writeOff;
    private final SettledThings settled;
    private final Amounts amounts;
    private final MessageSource messages;

    OpenChargesAtClosure(
            ChargeList charges,
            WriteOffCharge writeOff,
            SettledThings settled,
            Amounts amounts,
            MessageSource messages) {
        this.charges = charges;
        this.writeOff = writeOff;
        this.settled = settled;
        this.amounts = amounts;
        this.messages = messages;
    }

    /** A line for each currency. */
    @Override
    public List<Open> openItems(UUID initiative) {
        List<Charge> open = charges.open(initiative);
        return charges.of(initiative).stream()
                .filter(it -> it.due().signum() > 0)
                .map(it -> new Open(
                        open.stream()
                                .filter(charge -> charge.currency().equals(it.currency()))
                                .map(Charge::id)
                                .toList(),
                        label(it)))
                .toList();
    }

    /** Writes off the charges that nobody will collect. The rest remain due to their new collector. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeEndedInOrder event) {
        for (Charge it : charges.open(event.initiative())) {
            Settled how = settled.found(event.initiative(), it.id());
            if (how != null && how.fate() == Settled.Fate.ENDED) {
                writeOff.writeOff(it, String.valueOf(settled.told(event.initiative(), it.id())));
            }
        }
    }

    private String label(Earned it) {
        return messages.getMessage(
                "charge.open", new Object[] {amounts.of(it.due(), it.currency())}, LocaleContextHolder.getLocale());
    }
}
