package org.hito.council.agenda;

import java.util.List;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.SessionAccess;
import org.springframework.stereotype.Component;

/** Lists the councils and committees for which the current user may call a session. */
@Component
public class ConvenableBodies {

    private static final int MAX_ADVISORY = 8;

    private final Bodies bodies;
    private final SessionAccess access;

    ConvenableBodies(Bodies bodies, SessionAccess access) {
        this.bodies = bodies;
        this.access = access;
    }

    /** The first advisory councils of the user's initiatives. Each initiative also links to its own. */
    public List<Body> advisory() {
        return bodies.all().stream()
                .filter(it -> it.advisory() && access.convenes(it))
                .limit(MAX_ADVISORY)
                .toList();
    }

    /** The bodies that decide. */
    public List<Body> bodies() {
        return bodies.all().stream()
                .filter(it -> !it.advisory() && access.convenes(it))
                .toList();
    }
}
