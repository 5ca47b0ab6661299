package org.hito.bench.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import org.hito.audit.AuditLogVerifier;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.Checkpoints;
import org.hito.audit.RecordCheck;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Checks that the multiplied demonstration data are as consistent as the original. */
@DemoTest
@AtDepth(Depth.THOROUGH)
class LargeDataIT {

    private static final int TIMES = Depth.of(2, 3);

    @Autowired
    Environment environment;

    @Value("${hito.data-dir}")
    Path data;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    RecordCheck records;

    @Autowired
    AuditLogVerifier verifier;

    @Autowired
    Checkpoints checkpoints;

    @Test
    void multipliesInitiativeDataButNotPeopleOrBodies() throws Exception {
        checkpoints.make();
        int initiatives = count("initiative");
        int projects = count("project");
        int firms = count("organisation");
        int tasksOfBodies = count("inbox_task WHERE state = 'OPEN' AND process IN ('council-session', 'agreed-task')");
        int tasks = count("act_ru_task") - tasksOfBodies;
        int people = count("person");
        int bodies = count("council_body");

        try (Connection superuser =
                TestPostgres.asSuperuser(environment.getRequiredProperty("spring.datasource.url"))) {
            LargeData.grow(superuser, TIMES, data);
        }

        assertThat(count("initiative")).isEqualTo(TIMES * initiatives);
        assertThat(count("project")).isEqualTo(TIMES * projects);
        assertThat(count("organisation")).isEqualTo(TIMES * firms);
        assertThat(count("act_ru_task")).isEqualTo(TIMES * tasks + tasksOfBodies);
        assertThat(count("person")).isEqualTo(people);
        assertThat(count("council_body")).isEqualTo(bodies);
        assertThat(records.compare()).isEmpty();
        assertThat(verifier.verifyAll()).isNotEmpty().allMatch(Verdict::whole);
        checkpoints.make();
        assertThat(checkpoints.alarms()).isEmpty();
    }

    private int count(String table) {
        return jdbc.queryForObject("SELECT count(*) FROM " + table, Integer.class);
    }
}
