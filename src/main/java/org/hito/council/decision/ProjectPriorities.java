package org.hito.council.decision;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Choice;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.Priorities;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds a project's results in votes on priorities. They tell nothing about the other projects. */
@Component
public class ProjectPriorities {

    /** @param round null unless the current user may open the vote */
    public record Result(
            String council,
            LocalDate day,
            Choice.Option option,
            Priorities.Rank rank,
            @Nullable UUID round) {}

    private final JdbcClient jdbc;
    private final RoundList rounds;
    private final RoundAccess access;
    private final Bodies bodies;
    private final CommunityCalendar calendar;

    ProjectPriorities(
            JdbcClient jdbc, RoundList rounds, RoundAccess access, Bodies bodies, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.access = access;
        this.bodies = bodies;
        this.calendar = calendar;
    }

    /** Newest first. A runoff or a reopened vote replaces the earlier result. The caller checks access to the project. */
    public List<Result> of(UUID project) {
        List<UUID> latest = jdbc.sql("""
                        SELECT DISTINCT ON (i.subject) r.id FROM council_item i JOIN council_round r ON r.item = i.id
                        WHERE i.choice IS NOT NULL AND strpos(i.choice, ?) > 0 AND r.status = 'CLOSED'
                        ORDER BY i.subject, r.closed_at DESC, i.submission DESC
                        """)
                .param("\"project\":\"" + project + "\"")
                .query(UUID.class)
                .list();
        return latest.isEmpty()
                ? List.of()
                : rounds.all(latest).stream().flatMap(it -> result(it, project)).toList();
    }

    private Stream<Result> result(Round round, UUID project) {
        ChoiceCount count = Objects.requireNonNull(round.choice());
        return Objects.requireNonNull(count.result().priorities()).ranks().stream()
                .filter(it -> project.equals(count.choice().option(it.option()).project()))
                .map(it -> new Result(
                        bodies.get(round.item().body()).name(),
                        calendar.dayOf(Objects.requireNonNull(round.end().at())),
                        count.choice().option(it.option()),
                        it,
                        access.sees(round) ? round.id() : null));
    }
}
