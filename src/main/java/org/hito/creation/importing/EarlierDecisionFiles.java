package org.hito.creation.importing;

import java.sql.Timestamp;
import java.time.Instant;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Checks whether a file is among the minutes of an imported initiative's earlier decisions that the council was asked
 * to confirm. Such a file stays readable even if it is withdrawn later.
 */
@Component
class EarlierDecisionFiles implements FrozenFileReferences {

    private final JdbcClient jdbc;

    EarlierDecisionFiles(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public boolean contain(DocumentView document, Instant until) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM creation_arrival_milestone m JOIN creation_arrival a USING (initiative)
                          JOIN council_item_view i ON i.id = a.item
                          WHERE a.initiative = ? AND ? = ANY (m.files) AND i.submitted_at <= ?)
                        """)
                .params(document.initiative(), document.id().toString(), Timestamp.from(until))
                .query(Boolean.class)
                .single();
    }
}
