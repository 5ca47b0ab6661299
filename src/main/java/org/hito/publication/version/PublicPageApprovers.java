package org.hito.publication.version;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.HoldersOfRoles;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/**
 * Determines who approves an initiative's public page: the chair of the initiative's deciding council. The
 * administrators approve it if there is no chair, or if the chair prepared the page.
 */
@Component
public class PublicPageApprovers {

    private final Initiatives initiatives;
    private final HoldersOfRoles holders;
    private final People people;

    PublicPageApprovers(Initiatives initiatives, HoldersOfRoles holders, People people) {
        this.initiatives = initiatives;
        this.holders = holders;
        this.people = people;
    }

    /** Returns the approvers as task audience keys. The person who prepared the version is never included. */
    public List<String> of(PageVersion version) {
        UUID body = initiatives.get(version.initiative()).body();
        if (body != null) {
            String chair = InAppNotifications.key("chair", body);
            Set<UUID> seated = holders.of(List.of(chair));
            if (!seated.isEmpty() && !seated.contains(version.preparedBy())) {
                return List.of(chair);
            }
        }
        return people.withRole(Role.ADMINISTRATOR).stream()
                .map(PersonView::id)
                .filter(it -> !it.equals(version.preparedBy()))
                .map(it -> InAppNotifications.key("owner", it))
                .toList();
    }

    /** Whether the current user may approve or withdraw the version. */
    boolean includesCurrentUser(PageVersion version) {
        return holders.of(of(version)).contains(people.current().id());
    }
}
