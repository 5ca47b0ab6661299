package org.hito.workflow.group;

import java.util.List;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.assignment.TaskGroup;
import org.jspecify.annotations.Nullable;

/**
 * The form data for creating or changing a group of users to which tasks can be assigned.
 *
 * @param members usernames
 */
record DefineTaskGroupForm(
        String name, String key, @Nullable List<String> members) {

    TaskGroup toGroup(UUID id, People people) {
        List<UUID> ids = people.enabled().stream()
                .filter(it -> members != null && members.contains(it.username()))
                .map(PersonView::id)
                .toList();
        return new TaskGroup(id, key, name.strip(), ids);
    }
}
