package org.hito.admin.backup;

import org.hito.audit.Restorations;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.platform.ListenerOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Repeats erasures of personal data at the first start after a restore, because a backup brings back data that were erased
 * after it was made.
 */
@Component
class ErasureAfterRestore {

    private static final Logger LOG = LoggerFactory.getLogger(ErasureAfterRestore.class);

    private final Restorations restorations;
    private final ErasureHistory erasures;

    ErasureAfterRestore(Restorations restorations, ErasureHistory erasures) {
        this.restorations = restorations;
        this.erasures = erasures;
    }

    @EventListener(ApplicationReadyEvent.class)
    @Order(ListenerOrder.REPEAT_ERASURES)
    void repeat() {
        if (!restorations.all().isEmpty()) {
            int repeated = erasures.repeat().size();
            if (repeated > 0) {
                LOG.info(
                        "Erased the data of {} people again, because the restored backup is older than their erasure",
                        repeated);
            }
        }
    }
}
