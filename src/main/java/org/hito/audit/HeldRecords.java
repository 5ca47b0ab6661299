package org.hito.audit;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.hito.audit.TrailedRecords.Kind;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** What modules keep in their tables, value by value with its place in the trail, for whoever compares them elsewhere. */
@Component
public class HeldRecords {

    private final ObjectProvider<TrailedRecords> records;
    private final ToldRecords told;

    HeldRecords(ObjectProvider<TrailedRecords> records, JdbcTemplate jdbc, JsonMapper json) {
        this.records = records;
        this.told = new ToldRecords(jdbc, json);
    }

    /**
     * Asked for within a transaction that sees tables and trail as of one moment.
     *
     * @param kinds those that are asked for
     */
    public void each(Collection<AuditStream> streams, Predicate<Kind> kinds, Consumer<HeldValue> each) {
        Collection<String> names = streams.stream().map(AuditStream::name).toList();
        records.stream().flatMap(it -> it.kinds().stream()).filter(kinds).forEach(it -> of(it, names)
                .held(each));
    }

    private RecordPairs of(Kind kind, Collection<String> streams) {
        RecordPairs pairs = told.of(kind, streams);
        kind.rows().all().stream()
                .filter(it -> streams.contains(it.stream().name()))
                .forEach(pairs::kept);
        return pairs;
    }
}
