package org.hito.council.round;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the present state of the conditions that rounds have set. Callers check who may see the rounds. */
@Component
public class DecidedConditions {

    private record Row(UUID round, UUID id, String text, LocalDate due, ConditionStatus status) {}

    private final JdbcClient jdbc;

    DecidedConditions(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public List<DecidedCondition> of(Round round) {
        return load(List.of(round)).apply(round);
    }

    /** Runs at most one query. The conditions of each round are in the order of its ballots. */
    public Function<Round, List<DecidedCondition>> load(Collection<Round> rounds) {
        UUID[] ids = rounds.stream()
                .filter(it -> !it.conditions().isEmpty())
                .map(Round::id)
                .toArray(UUID[]::new);
        Map<UUID, List<Row>> rows = ids.length == 0
                ? Map.of()
                : jdbc
                        .sql("SELECT * FROM council_condition WHERE round = ANY (?)")
                        .param(ids)
                        .query(Rows.of(Row.class))
                        .list()
                        .stream()
                        .collect(Collectors.groupingBy(Row::round));
        return round -> {
            List<String> voted =
                    round.conditions().stream().map(Condition::text).toList();
            return rows.getOrDefault(round.id(), List.of()).stream()
                    .map(it -> new DecidedCondition(it.id(), it.text(), it.due(), it.status()))
                    .sorted(Comparator.comparingInt(it -> voted.indexOf(it.text())))
                    .toList();
        };
    }
}
