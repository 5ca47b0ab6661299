package org.hito.dashboard;

import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.web.Paths;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records what is read where that matters: every page an auditor opens, every export and every check of a chain. Addresses stand there
 * in plain words, as those who read them and whoever erases a name look for these.
 */
@Component
public class ReadingTrail {

    private final Trail trail;
    private final People people;

    ReadingTrail(Trail trail, People people) {
        this.trail = trail;
        this.people = people;
    }

    /** Notes that the acting person, if an auditor, has read what is behind this path. */
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void read(String path) {
        if (people.current().has(Role.AUDITOR)) {
            trail.record(TrailEntry.of(AuditStream.SYSTEM, "audit.read").with("path", Paths.readable(path)));
        }
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void exported(String path, String format) {
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "audit.exported")
                .with("path", Paths.readable(path))
                .with("format", format));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void verified(String path, boolean whole) {
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "audit.verified")
                .with("path", Paths.readable(path))
                .with("whole", whole));
    }
}
