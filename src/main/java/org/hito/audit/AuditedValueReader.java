package org.hito.audit;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists the values in the modules' tables, each with its location in the audit log, so that they can be compared outside
 * Hito.
 */
@Component
public class AuditedValueReader {

    private final Comparison.Source declared;
    private final LoggedRecordReader loggedRecords;

    AuditedValueReader(Comparison.Source declared, JdbcTemplate jdbc, JsonMapper json) {
        this.declared = declared;
        this.loggedRecords = new LoggedRecordReader(jdbc, json);
    }

    /**
     * Call it in a transaction that sees the tables and the audit log in one snapshot.
     *
     * @param kinds selects the kinds of record
     */
    public void each(Collection<AuditStream> streams, Predicate<Comparison> kinds, Consumer<AuditedValue> each) {
        Collection<String> names = streams.stream().map(AuditStream::name).toList();
        declared.create(kinds).forEach(it -> of(it, names).forEachValue(each));
    }

    private RecordPairs of(Comparison kind, Collection<String> streams) {
        RecordPairs pairs = loggedRecords.of(kind, streams);
        kind.rows().all().stream()
                .filter(it -> streams.contains(it.stream().name()))
                .forEach(pairs::kept);
        return pairs;
    }
}
