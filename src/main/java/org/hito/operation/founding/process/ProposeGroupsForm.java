package org.hito.operation.founding.process;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The working groups to form. Empty if the designed ones are no longer wanted. */
record ProposeGroupsForm(@Nullable List<Row> groups) {

    record Row(String theme, String purpose, List<UUID> members) {}
}
