package org.hito.dashboard.report;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.identity.People;
import org.springframework.stereotype.Component;

/** How far the report is that somebody waits for: of each person the last one that was asked for. */
@Component
public class ReportProgress {

    private static final int DONE = 100;

    private final Map<UUID, Integer> percents = new ConcurrentHashMap<>();
    private final People people;

    ReportProgress(People people) {
        this.people = people;
    }

    public void begin() {
        tell(0);
    }

    public void end() {
        tell(DONE);
    }

    void tell(int percent) {
        percents.put(people.current().id(), percent);
    }

    /** Where another copy of Hito makes it, nothing is known of it here. */
    public int percent() {
        return percents.getOrDefault(people.current().id(), 0);
    }
}
