package org.hito.project.group;

import java.util.List;
import java.util.UUID;
import org.hito.project.register.WorkingGroup;

/** The form data for forming or changing a working group. */
public record FormWorkingGroupForm(String theme, String purpose, List<UUID> members) {

    WorkingGroup group(UUID id, UUID initiative) {
        return new WorkingGroup(
                id, initiative, theme, purpose, members.stream().distinct().toList(), null);
    }
}
