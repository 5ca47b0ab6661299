package org.hito.audit;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** What modules keep in their tables, value by value with its place in the trail, for whoever compares them elsewhere. */
@Component
public class HeldRecords {

    private final Comparison.Source declared;
    private final ToldRecords told;

    HeldRecords(Comparison.Source declared, JdbcTemplate jdbc, JsonMapper json) {
        this.declared = declared;
        this.told = new ToldRecords(jdbc, json);
    }

    /**
     * Asked for within a transaction that sees tables and trail as of one moment.
     *
     * @param kinds those that are asked for
     */
    public void each(Collection<AuditStream> streams, Predicate<Comparison> kinds, Consumer<HeldValue> each) {
        Collection<String> names = streams.stream().map(AuditStream::name).toList();
        declared.create(kinds).forEach(it -> of(it, names).held(each));
    }

    private RecordPairs of(Comparison kind, Collection<String> streams) {
        RecordPairs pairs = told.of(kind, streams);
        kind.rows().all().stream()
                .filter(it -> streams.contains(it.stream().name()))
                .forEach(pairs::kept);
        return pairs;
    }
}
