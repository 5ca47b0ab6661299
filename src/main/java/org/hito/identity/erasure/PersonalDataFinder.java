package org.hito.identity.erasure;

import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.EraseValues;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.RecordTypes;
import org.hito.audit.record.RetentionClass;
import org.hito.identity.erasure.Erasure.Place;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds a person's identifying terms in the audit log and in the tables, including those retained by law. */
@Component
class PersonalDataFinder {

    private final EraseValues values;
    private final JdbcClient jdbc;
    private final RecordTypes types;

    PersonalDataFinder(EraseValues values, JdbcClient jdbc, RecordTypes types) {
        this.values = values;
        this.jdbc = jdbc;
        this.types = types;
    }

    /**
     * @param count the number of rows or audit entries
     * @param last when the newest entry was written, or null if the terms occur only in tables
     */
    record Trace(Place place, long count, @Nullable Instant last) {

        private Trace and(Trace other) {
            boolean later = last == null || other.last != null && other.last.isAfter(last);
            return new Trace(place, count + other.count, later ? other.last : last);
        }
    }

    /** One result per place. */
    List<Trace> of(ErasureTerms terms) {
        Map<Place, Trace> found = new EnumMap<>(Place.class);
        values.find(terms, List.of()).forEach(it -> add(found, new Trace(place(it.event()), 1, it.at())));
        if (!terms.none()) {
            jdbc.sql("SELECT * FROM keeping_look(?, ?)")
                    .params(terms.postgresRegex(), terms.roughRegex())
                    .query(row -> {
                        String table = row.getString("name");
                        RetentionClass retained = types.retainedTables().get(table);
                        Place place = retained == null
                                ? Place.of(table, row.getBoolean("past"), row.getBoolean("sealed"))
                                : Place.of(retained);
                        add(found, new Trace(place, row.getLong("counted"), null));
                    });
        }
        return List.copyOf(found.values());
    }

    private static void add(Map<Place, Trace> found, Trace one) {
        found.merge(one.place, one, Trace::and);
    }

    private Place place(String event) {
        RetentionClass retained = types.retainedEvents().get(event);
        return retained == null ? Place.HISTORIES : Place.of(retained);
    }
}
