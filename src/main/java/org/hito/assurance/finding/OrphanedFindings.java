package org.hito.assurance.finding;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.assurance.finding.Finding.Status;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Alerts auditors to findings that are waiting for a person who can no longer sign in. */
@Component
class OrphanedFindings implements PendingActions {

    private final FindingTable table;
    private final People people;

    OrphanedFindings(FindingTable table, People people) {
        this.table = table;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        if (!people.current().has(Role.AUDITOR)) {
            return List.of();
        }
        List<Finding> open = table.open();
        Set<UUID> named =
                open.stream().flatMap(it -> Stream.of(it.owner(), it.writer())).collect(Collectors.toSet());
        Map<UUID, PersonView> all = named.isEmpty() ? Map.of() : people.all(named);
        return open.stream()
                .filter(it ->
                        it.status() == Status.OPEN ? !answers(all.get(it.owner())) : !judges(all.get(it.writer())))
                .map(it -> new PendingAction(
                        "finding.left." + it.status(),
                        Map.of("number", String.valueOf(it.number()), "title", it.title()),
                        "/findings/" + it.id()))
                .toList();
    }

    private static boolean answers(@Nullable PersonView owner) {
        return owner != null && owner.enabled();
    }

    private static boolean judges(@Nullable PersonView writer) {
        return writer != null && writer.enabled() && writer.has(Role.AUDITOR);
    }
}
