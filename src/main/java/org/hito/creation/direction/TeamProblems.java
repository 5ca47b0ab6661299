package org.hito.creation.direction;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.team.TeamGaps;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Alerts administrators on their start page to initiative teams that they must fix, such as a team without a director. */
@Component
class TeamProblems implements PendingActions {

    private final TeamGaps gaps;
    private final People people;

    TeamProblems(TeamGaps gaps, People people) {
        this.gaps = gaps;
        this.people = people;
    }

    @Override
    public List<PendingAction> mine() {
        if (!people.current().has(Role.ADMINISTRATOR)) {
            return List.of();
        }
        return Stream.concat(
                        gaps.withoutDirector().stream().map(it -> line("team.awaited.director", it)),
                        gaps.mismatches().stream().map(it -> line("team.awaited.mismatch", it)))
                .toList();
    }

    private static PendingAction line(String key, TeamGaps.Gap gap) {
        return new PendingAction(
                key,
                Map.of("name", gap.name(), "person", Objects.requireNonNullElse(gap.person(), "")),
                "/initiatives/" + gap.initiative() + "/direction");
    }
}
