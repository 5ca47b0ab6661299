package org.hito.audit;

import java.util.Collection;
import java.util.Set;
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

    private final Comparison.Source comparisonSources;
    private final LoggedRecordReader loggedRecords;

    AuditedValueReader(Comparison.Source comparisonSources, JdbcTemplate jdbc, JsonMapper json) {
        this.comparisonSources = comparisonSources;
        this.loggedRecords = new LoggedRecordReader(jdbc, json);
    }

    /**
     * Call it in a transaction that sees the tables and the audit log in one snapshot.
     *
     * @param kinds selects the kinds of record
     */
    public void each(Set<AuditStream> streams, Predicate<Comparison> kinds, Consumer<AuditedValue> each) {
        Collection<String> names = streams.stream().map(AuditStream::name).toList();
        for (Comparison kind : comparisonSources.create(kinds)) {
            RecordPairs pairs = loggedRecords.of(kind, names);
            kind.rows().of(streams).forEach(pairs::kept);
            pairs.forEachValue(each);
        }
    }
}
