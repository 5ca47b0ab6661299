package org.hito.dashboard.report;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.identity.People;
import org.springframework.stereotype.Component;

/** Tracks how far the generation of each user's latest report has come, for the progress page. */
@Component
public class ReportProgress {

    private static final int DONE = 100;

    private final Map<UUID, Integer> percents = new ConcurrentHashMap<>();
    private final People people;

    ReportProgress(People people) {
        this.people = people;
    }

    public void begin() {
        update(0);
    }

    public void end() {
        update(DONE);
    }

    void update(int percent) {
        percents.put(people.current().id(), percent);
    }

    /** Knows only the reports that this instance generates. */
    public int percent() {
        return percents.getOrDefault(people.current().id(), 0);
    }
}
