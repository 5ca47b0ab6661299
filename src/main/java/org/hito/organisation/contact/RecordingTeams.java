package org.hito.organisation.contact;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.springframework.stereotype.Component;

/** Finds the initiatives on whose behalf the current user can approach an organisation that has not joined. */
@Component
public class RecordingTeams {

    public record RecordingTeam(UUID id, String name) {}

    private final Team team;
    private final Initiatives initiatives;
    private final People people;

    RecordingTeams(Team team, Initiatives initiatives, People people) {
        this.team = team;
        this.initiatives = initiatives;
        this.people = people;
    }

    /** Those that are at work, by name. */
    public List<RecordingTeam> ofCurrentUser() {
        List<UUID> own = team.membershipsOf(people.current().id()).stream()
                .map(Team.Member::initiative)
                .toList();
        if (own.isEmpty() || people.current().has(Role.AUDITOR)) {
            return List.of();
        }
        List<UUID> working = initiatives.statuses(own).entrySet().stream()
                .filter(it -> it.getValue().workPermission().isGranted())
                .map(Map.Entry::getKey)
                .toList();
        return initiatives.names(working).entrySet().stream()
                .map(it -> new RecordingTeam(it.getKey(), it.getValue()))
                .sorted(Comparator.comparing(RecordingTeam::name))
                .toList();
    }
}
