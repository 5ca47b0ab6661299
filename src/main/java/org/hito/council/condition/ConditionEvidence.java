package org.hito.council.condition;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.UUID;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Identifies the files that were submitted as evidence that a condition of a council's approval is met. The council's
 * members can read them, like the documents submitted for a vote.
 */
@Component
public class ConditionEvidence implements FrozenFileReferences {

    /** Selects the evidence of the initiative {@code :owner}. */
    public static final String TEXTS =
            "SELECT c.evidence FROM council_condition c JOIN council_item i ON i.id = c.item WHERE i.initiative = :owner";

    private final JdbcClient jdbc;

    ConditionEvidence(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public boolean names(UUID initiative, UUID document) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM council_condition c JOIN council_item i ON i.id = c.item
                          WHERE i.initiative = ? AND c.evidence LIKE '%' || ? || '%')
                        """)
                .params(initiative, document.toString())
                .query(Boolean.class)
                .single();
    }

    /** The evidence on which a condition was verified is part of that decision. */
    @Override
    public boolean contain(DocumentView document, Instant until) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM council_condition c JOIN council_item i ON i.id = c.item
                          WHERE i.initiative = ? AND strpos(c.evidence, ?) > 0 AND c.status = 'MET' AND c.settled_at <= ?)
                        """)
                .params(document.initiative(), document.id().toString(), Timestamp.from(until))
                .query(Boolean.class)
                .single();
    }
}
