package org.hito.identity.signin;

import java.util.UUID;
import org.hito.identity.PersonView;

/** A second authentication factor that some people need besides their password. */
public interface SecondFactor {

    /** @param reachable whether the browser can present the factor on this connection: only over HTTPS or on localhost */
    boolean requiredFor(PersonView person, boolean reachable);

    boolean has(UUID person);
}
