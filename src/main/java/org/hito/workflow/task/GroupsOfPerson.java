package org.hito.workflow.task;

import java.util.Collection;
import java.util.UUID;

/**
 * Looks up the working groups of a person and the members of a working group, for tasks that a BPMN model assigns to
 * the role {@code group}. The module that owns working groups implements it.
 */
public interface GroupsOfPerson {

    Collection<UUID> groupsOf(UUID person);

    /** Returns a group's members; empty for an unknown id. */
    Collection<UUID> membersOf(UUID group);
}
