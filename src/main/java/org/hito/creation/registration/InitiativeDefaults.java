package org.hito.creation.registration;

import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.creation.phase.TeamOptions;
import org.hito.identity.Role;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Supplies the default council and team members of a new initiative. */
@Component
public class InitiativeDefaults {

    private final Bodies bodies;
    private final TeamOptions team;

    InitiativeDefaults(Bodies bodies, TeamOptions team) {
        this.bodies = bodies;
        this.team = team;
    }

    /** The promoter council of the community; an initiative may be given one of its own later. */
    public @Nullable UUID council() {
        return bodies.communityCouncil().orElse(null);
    }

    /** The person with this username and role, or else the default. */
    public @Nullable UUID member(@Nullable String username, Role role) {
        return team.person(username == null ? team.byDefault(role).orElse(null) : username, role);
    }
}
