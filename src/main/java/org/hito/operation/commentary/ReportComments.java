package org.hito.operation.commentary;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.initiative.list.InitiativeList;
import org.hito.register.Register;
import org.springframework.stereotype.Component;

/** Reads the director's comments for a report. The caller checks that the user sees the initiatives. */
@Component
public class ReportComments {

    private final Register<ReportComment> register;
    private final Team team;
    private final People people;

    ReportComments(Register<ReportComment> register, Team team, People people) {
        this.register = register;
        this.team = team;
        this.people = people;
    }

    /** The comment with the latest cut-off date in the period, by initiative. */
    public Map<UUID, ReportComment> latest(Collection<UUID> initiatives, LocalDate from, LocalDate to) {
        return register
                .store()
                .where(
                        "it.initiative = ANY (?) AND it.day BETWEEN ? AND ? ORDER BY it.day",
                        initiatives.toArray(UUID[]::new),
                        from,
                        to)
                .stream()
                .collect(Collectors.toMap(ReportComment::initiative, it -> it, (earlier, later) -> later));
    }

    /** The initiatives for which a page offers the comment form to the current user. */
    public Set<UUID> writable(List<InitiativeList.Row> initiatives) {
        List<UUID> active = initiatives.stream()
                .filter(it -> it.status().isActive())
                .map(InitiativeList.Row::id)
                .toList();
        return team.membershipsOf(people.current().id(), active).stream()
                .filter(it -> it.role() == TeamRole.DIRECTOR)
                .map(Team.Member::initiative)
                .collect(Collectors.toSet());
    }
}
