package org.hito.workflow.task;

import java.util.Collection;
import java.util.UUID;

/** Working groups to which a person belongs; implemented by the module that owns them. The role in a model is {@code group}. */
public interface GroupsOfPerson {

    Collection<UUID> groupsOf(UUID person);

    /** Returns a group's members; empty for an unknown id. */
    Collection<UUID> membersOf(UUID group);
}
