package org.hito.workflow.tasklist;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A person's open and assigned steps of creation phases. They lead the pending work, however far away their milestones are.
 *
 * @param ids of their tasks and to-dos, which the rest of the list leaves out
 */
public record OpenSteps(List<PendingItem> items, Set<String> ids) {

    public static final OpenSteps NONE = new OpenSteps(List.of(), Set.of());

    public boolean includes(PendingItem item) {
        return ids.contains(item.id());
    }

    /** The steps, followed by the rest of a first page. */
    public List<PendingItem> before(List<PendingItem> page) {
        return Stream.concat(items.stream(), page.stream().filter(it -> !includes(it)))
                .toList();
    }
}
