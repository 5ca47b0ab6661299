package org.hito.council.round.roll;

import java.util.Collection;
import java.util.UUID;

/** Finds the authors of a project, who may not vote on it. Implemented by the module that owns projects. */
public interface AuthorsOfProject {

    Collection<UUID> authorsOf(UUID project);
}
