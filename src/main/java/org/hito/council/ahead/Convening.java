package org.hito.council.ahead;

import java.util.List;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.session.SessionAccess;
import org.springframework.stereotype.Component;

/** Deciding bodies that the reader of a page may call to a session, as {@code @convening}. */
@Component("convening")
public class Convening {

    private final Bodies bodies;
    private final SessionAccess access;

    Convening(Bodies bodies, SessionAccess access) {
        this.bodies = bodies;
        this.access = access;
    }

    public List<Body> bodies() {
        return bodies.all().stream().filter(it -> !it.advisory() && access.convenes(it)).toList();
    }
}
