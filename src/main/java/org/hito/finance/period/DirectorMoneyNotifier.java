package org.hito.finance.period;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.stereotype.Component;

/** Notifies the director when another user annuls or corrects a financial record. */
@Component
public class DirectorMoneyNotifier {

    private final Team team;
    private final InAppNotifications inAppNotifications;
    private final People people;

    DirectorMoneyNotifier(Team team, InAppNotifications inAppNotifications, People people) {
        this.team = team;
        this.inAppNotifications = inAppNotifications;
        this.people = people;
    }

    /** @param path the page of the record */
    public void changed(UUID initiative, boolean corrected, String title, String path) {
        PersonView person = people.current();
        if (!team.holds(initiative, person.id(), TeamRole.DIRECTOR)) {
            inAppNotifications.put(
                    List.of(InAppNotifications.key("director", initiative)),
                    corrected ? "finance.corrected" : "finance.annulled",
                    Map.of("name", person.displayName(), "title", title, "path", path),
                    initiative);
        }
    }
}
