package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks that the database's owner cannot hide a change by disguising it as something that the comparisons ignore. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class DisguisedTamperingIT {

    @Autowired
    RecordCheck records;

    @Autowired
    DataSource database;

    @Value("${spring.datasource.url}")
    String url;

    /** Each case lists the record kind, the change, and the statement that tries to hide it. */
    @ParameterizedTest
    @ValueSource(strings = {"""
                role
                INSERT INTO person_role SELECT id, 'AUDITOR' FROM person WHERE username = 'secretary'
                INSERT INTO person_role_untold SELECT id, 'AUDITOR' FROM person WHERE username = 'secretary'
                """, """
                earlier-days
                UPDATE past_begin SET at = past_change()
                """, """
                contribution
                CREATE TEMPORARY TABLE changed AS SELECT c.id, c.organisation AS was, o.id AS other
                  FROM contribution c JOIN organisation o ON o.id <> c.organisation AND o.merged_into IS NULL LIMIT 1
                UPDATE contribution c SET organisation = other FROM changed WHERE c.id = changed.id
                UPDATE organisation o SET merged_into = other FROM changed WHERE o.id = was
                """, """
                milestone
                CREATE TEMPORARY TABLE changed AS SELECT m.* FROM initiative_milestone m WHERE status = 'PENDING'
                  AND initiative NOT IN (SELECT initiative FROM initiative_plan_change UNION SELECT initiative FROM creation_arrival) LIMIT 1
                UPDATE initiative_milestone m SET planned = m.planned + 400 FROM changed c WHERE c.initiative = m.initiative AND c.phase = m.phase
                INSERT INTO initiative_plan_change (initiative, phase, day_before, day_after, at) SELECT initiative, phase, planned, planned + 400, past_change() FROM changed
                """, """
                initiative
                CREATE TEMPORARY TABLE changed AS SELECT id, director FROM initiative
                  WHERE id NOT IN (SELECT initiative FROM creation_arrival) LIMIT 1
                UPDATE initiative_milestone SET planned = planned + 400 WHERE initiative IN (SELECT id FROM changed)
                INSERT INTO creation_arrival (initiative, brought_by, brought_at, confirmation) SELECT id, director, past_change(), 'NONE' FROM changed
                """, """
                resolution
                UPDATE council_round SET grounds = 'Así se acordó', put_off_to = (SELECT id FROM council_session LIMIT 1)
                  WHERE id = (SELECT id FROM council_round WHERE status = 'CLOSED' AND put_off_to IS NULL LIMIT 1)
                """, """
                answer
                UPDATE inbox_entry SET process = 'brought-in', data = '{"false": true}'
                  WHERE id = (SELECT id FROM inbox_entry WHERE process LIKE 'phase-%' AND grounds IS NULL LIMIT 1)
                """})
    void changeDisguisedAsAnIgnoredCaseIsDetected(String changes) throws SQLException {
        String[] lines = changes.strip().replaceAll("\n +", " ").split("\n");
        Collection<Difference> before = records.differences(it -> it.name().equals(lines[0]));

        assertThat(afterwards(List.of(lines).subList(1, lines.length), lines[0]))
                .hasSizeGreaterThan(before.size());
    }

    /** Returns the differences that the application sees after the owner's changes, which are then rolled back. */
    private List<Difference> afterwards(List<String> changes, String kind) throws SQLException {
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            SingleConnectionDataSource source = new SingleConnectionDataSource(connection, true);
            return new TransactionTemplate(new DataSourceTransactionManager(source)).execute(status -> {
                status.setRollbackOnly();
                JdbcTemplate owner = new JdbcTemplate(source);
                owner.execute("SET LOCAL session_replication_role = replica");
                changes.forEach(owner::execute);
                TransactionSynchronizationManager.bindResource(database, new ConnectionHolder(connection));
                try {
                    return records.differences(it -> it.name().equals(kind));
                } finally {
                    TransactionSynchronizationManager.unbindResource(database);
                }
            });
        }
    }
}
