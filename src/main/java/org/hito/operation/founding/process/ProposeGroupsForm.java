package org.hito.operation.founding.process;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The task form that lists the working groups to create for an initiative. The list is empty if the planned groups are
 * no longer wanted.
 */
record ProposeGroupsForm(@Nullable List<Row> groups) {

    record Row(String theme, String purpose, List<UUID> members) {}
}
