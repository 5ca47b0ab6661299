package org.hito.workflow.task;

import java.util.Collection;
import java.util.Map;
import java.util.UUID;

/** Supplies project names by id. The project module implements it. */
public interface ProjectNames {

    Map<UUID, String> names(Collection<UUID> projects);
}
