package org.hito.initiative;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.problem.BadInput;
import org.springframework.stereotype.Component;

/** Loads the initiative that a command acts on. */
@Component
@LocksInitiative
public class InitiativeLoader implements SubjectLoader<Initiative> {

    private final InitiativeAccess access;

    InitiativeLoader(InitiativeAccess access) {
        this.access = access;
    }

    @Override
    public Initiative find(Target target) {
        if (!target.hasId()) {
            throw new BadInput("problem.form-needs-initiative");
        }
        return access.visible(target.id("problem.initiative-not-found"));
    }

    @Override
    public String page(Initiative initiative) {
        return "/initiatives/" + initiative.id();
    }

    @Override
    public String title(Initiative initiative) {
        return initiative.name();
    }

    @Override
    public UUID initiative(Initiative initiative) {
        return initiative.id();
    }
}
