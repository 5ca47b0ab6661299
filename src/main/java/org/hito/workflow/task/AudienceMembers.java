package org.hito.workflow.task;

import java.util.Collection;
import java.util.Set;
import java.util.UUID;

/** Resolves audience keys, such as {@code chair@<body>}, to people. The module that knows teams and seats implements it. */
public interface AudienceMembers {

    Set<UUID> of(Collection<String> keys);
}
