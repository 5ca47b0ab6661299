package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.Plain;

/** What an initiative earns by services for which firms pay. It stands beside contributions and counts in none of their sums. */
public interface ServiceIncome {

    /**
     * In one currency.
     *
     * @param charged all that firms were to pay, without what was written off
     * @param paid what came of it
     * @param overdue what did not come by its day
     */
    record Earned(String currency, BigDecimal charged, BigDecimal paid, BigDecimal overdue) {

        public Earned {
            charged = Plain.number(charged);
            paid = Plain.number(paid);
            overdue = Plain.number(overdue);
        }

        /** What is still to be paid, overdue or not. */
        public BigDecimal due() {
            return Plain.number(charged.subtract(paid));
        }
    }

    /** By currency; nothing where nothing was charged. */
    List<Earned> of(UUID initiative);
}
