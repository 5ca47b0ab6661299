package org.hito.workflow.task.routing;

import java.util.Collection;
import java.util.Set;
import java.util.UUID;

/**
 * Resolves the keys that say who may do a task (audience keys, such as {@code chair@<body>}) to people. The module that
 * knows teams and council members implements it.
 */
public interface AudienceMembers {

    Set<UUID> of(Collection<String> keys);
}
