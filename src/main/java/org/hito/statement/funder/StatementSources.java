package org.hito.statement.funder;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.register.NormalisedNumbers;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.hito.project.register.Gate;
import org.hito.statement.funder.FunderStatement.Evidence;
import org.hito.statement.funder.FunderStatement.Release;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

/**
 * Loads data for a funder's statement (the report on how its contributions were used): the money released to projects
 * at their stage reviews, and the evidence files.
 */
@Component
class StatementSources {

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;

    StatementSources(JdbcClient jdbc, InitiativeAccess access, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.access = access;
        this.calendar = calendar;
    }

    Map<UUID, List<Release>> releases(Set<UUID> projects) {
        MultiValueMap<UUID, Release> found = new LinkedMultiValueMap<>();
        jdbc.sql("SELECT * FROM project_decision_view WHERE project = ANY (?) AND released > 0 ORDER BY number")
                .param(projects.toArray(UUID[]::new))
                .query(row -> {
                    found.add(
                            row.getObject("project", UUID.class),
                            new Release(
                                    row.getInt("number"),
                                    Gate.valueOf(row.getString("gate")),
                                    calendar.dayOf(row.getTimestamp("at").toInstant()),
                                    NormalisedNumbers.number(row.getBigDecimal("released"))));
                });
        return found;
    }

    /** File names can be confidential, so only the team and auditors get them. Withdrawn files are left out. */
    List<Evidence> documents(Stream<String> ids) {
        return access.bindWithoutSeats(jdbc.sql("""
                        SELECT id, name, sha256 FROM document_view d
                        WHERE id = ANY (:ids) AND (SELECT %s FROM initiative_view i WHERE i.id = d.initiative)
                          AND d.id NOT IN (SELECT id FROM hito_past.withdrawn_documents) ORDER BY name, id
                        """.formatted(InitiativeAccess.SEEN)))
                .param("ids", ids.flatMap(it -> Ids.find(it).stream()).toArray(UUID[]::new))
                .query(Rows.of(Evidence.class))
                .list();
    }
}
