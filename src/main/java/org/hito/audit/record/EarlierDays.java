package org.hito.audit.record;

import jakarta.annotation.PreDestroy;
import java.time.Duration;
import org.hito.audit.WholeLooks;
import org.hito.platform.RegularWork;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Looks at earlier days for a minute in every hour, in a thread of its own. */
@Component
class EarlierDays {

    private static final Duration IN_AN_HOUR = Duration.ofMinutes(1);

    private final EarlierRecords records;
    private final WholeLooks looks;
    private final RegularWork work =
            new RegularWork("earlier-records", "Records of earlier days could not be compared");

    EarlierDays(EarlierRecords records, WholeLooks looks) {
        this.looks = looks;
        this.records = records;
    }

    @EventListener
    void start(ApplicationReadyEvent event) {
        work.begin(looks.first(1), () -> records.look(IN_AN_HOUR));
    }

    @PreDestroy
    void stop() {
        work.stop();
    }
}
