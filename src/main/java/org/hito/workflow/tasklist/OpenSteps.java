package org.hito.workflow.tasklist;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A person's open and assigned steps of creation phases. They follow the overdue work, however far away their milestones are.
 *
 * @param overdue the person's own late steps by due date, which are listed with the other overdue work
 * @param current the other steps
 * @param ids of their tasks and to-dos, which the rest of the list leaves out
 */
public record OpenSteps(List<PendingItem> overdue, List<PendingItem> current, Set<String> ids) {

    public static final OpenSteps NONE = new OpenSteps(List.of(), List.of(), Set.of());

    boolean includes(PendingItem item) {
        return ids.contains(item.id());
    }

    List<PendingItem> all() {
        return Stream.concat(overdue.stream(), current.stream()).toList();
    }

    /** Overdue work, then the current steps, then the rest. A stable sort keeps the steps in their order. */
    Comparator<PendingItem> order() {
        return Comparator.<PendingItem>comparingInt(it -> current.contains(it) ? 1 : it.overdue() ? 0 : 2)
                .thenComparing(it -> current.contains(it) || it.due() == null ? LocalDate.MAX : it.due());
    }
}
