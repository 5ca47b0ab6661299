package org.hito.council.minutes;

import java.time.LocalDate;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.springframework.stereotype.Component;

/** Writes the audit entries for sharing and commenting on draft minutes. */
@Component
class DraftTrail {

    private final Trail trail;

    DraftTrail(Trail trail) {
        this.trail = trail;
    }

    void shared(Minutes minutes, LocalDate until) {
        trail.record(of(minutes, "council.minutes-shared").with("until", until.toString()));
    }

    void commented(Minutes minutes, int point, String text) {
        trail.record(
                of(minutes, "council.minutes-commented").with("point", point).with("text", text));
    }

    private static TrailEntry of(Minutes minutes, String event) {
        return TrailEntry.of(AuditStream.body(minutes.body()), event)
                .with("minutes", minutes.id().toString())
                .with("number", minutes.number());
    }
}
