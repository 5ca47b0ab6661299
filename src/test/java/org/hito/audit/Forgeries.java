package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A test utility that runs SQL statements that tamper with rows, rolls each back, and returns those that the comparison
 * with the audit log did not detect.
 */
public final class Forgeries {

    private Forgeries() {}

    /**
     * @param jdbc in a running transaction
     * @param statements SQL, one statement on each line; each must change a row
     */
    public static List<String> missed(RecordCheck records, JdbcTemplate jdbc, String kind, String statements) {
        assertThat(records.differences(it -> it.name().equals(kind)))
                .as("before any forgery")
                .isEmpty();
        List<String> missed = new ArrayList<>();
        for (String statement : statements.lines().toList()) {
            jdbc.execute("SAVEPOINT forgery");
            assertThat(jdbc.update(statement)).as(statement).isPositive();
            if (records.differences(it -> it.name().equals(kind)).isEmpty()) {
                missed.add(statement);
            }
            jdbc.execute("ROLLBACK TO SAVEPOINT forgery");
        }
        return missed;
    }
}
