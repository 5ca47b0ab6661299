package org.hito.finance.receivable;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.closure.OpenItemsAtClosure;
import org.hito.initiative.event.InitiativeWoundUp;
import org.hito.platform.i18n.Amounts;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Lists what firms still owe for services when an initiative closes. Each charge is either handed over for collection
 * or written off.
 */
@Component
class OpenChargesAtClosure implements OpenItemsAtClosure {

    private final ChargeReader charges;
    private final WriteOffCharge writeOff;
    private final ClosureOutcomes outcomes;
    private final Amounts amounts;
    private final MessageSource messages;

    OpenChargesAtClosure(
            ChargeReader charges,
            WriteOffCharge writeOff,
            ClosureOutcomes outcomes,
            Amounts amounts,
            MessageSource messages) {
        this.charges = charges;
        this.writeOff = writeOff;
        this.outcomes = outcomes;
        this.amounts = amounts;
        this.messages = messages;
    }

    /** A line for each currency. */
    @Override
    public List<OpenItem> openItems(UUID initiative) {
        List<Charge> open = charges.open(initiative);
        return charges.of(initiative).stream()
                .filter(it -> it.due().signum() > 0)
                .map(it -> new OpenItem(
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
    public void on(InitiativeWoundUp event) {
        for (Charge it : charges.open(event.initiative())) {
            ClosureOutcome how = outcomes.recordedOutcome(event.initiative(), it.id());
            if (how != null && how.fate() == ClosureOutcome.Fate.ENDED) {
                writeOff.writeOff(it, String.valueOf(outcomes.recordedOutcomeText(event.initiative(), it.id())));
            }
        }
    }

    private String label(ServiceIncome it) {
        return messages.getMessage(
                "charge.open", new Object[] {amounts.of(it.due(), it.currency())}, LocaleContextHolder.getLocale());
    }
}
