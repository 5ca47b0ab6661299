package org.hito.identity;

import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;
import org.springframework.stereotype.Component;

/**
 * Reports whether the demo profile is active. Demo users have a public password, so they cannot sign in under any other
 * profile.
 */
@Component
public class DemoProfile {

    public static final String NAME = "demo";

    private final boolean on;

    DemoProfile(Environment environment) {
        this.on = environment.acceptsProfiles(Profiles.of(NAME));
    }

    public boolean on() {
        return on;
    }
}
