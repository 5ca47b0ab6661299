package org.hito.council.round.roll;

import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.Round;
import org.hito.council.round.RoundTable;
import org.springframework.stereotype.Component;

/**
 * Finds the voters of the open council votes on a project, including recused members and substitutes. None of them may
 * become an author of that project.
 */
@Component
public class VotersOnProject {

    private final RoundTable rounds;

    VotersOnProject(RoundTable rounds) {
        this.rounds = rounds;
    }

    public Set<UUID> of(UUID project) {
        return rounds.openAbout(project).stream()
                .map(Round::roll)
                .flatMap(Collection::stream)
                .flatMap(seat -> Stream.of(seat.holder(), seat.substitute()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}
