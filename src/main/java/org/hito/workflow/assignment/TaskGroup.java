package org.hito.workflow.assignment;

import java.util.List;
import java.util.UUID;

/**
 * A group of people that the chamber has defined, such as its legal department.
 *
 * @param key the group's permanent name in models
 */
public record TaskGroup(UUID id, String key, String name, List<UUID> members) {}
