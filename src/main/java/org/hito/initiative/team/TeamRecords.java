package org.hito.initiative.team;

import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.initiative.InitiativeAuditEvents;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for an initiative's team. It compares the members and the acting director
 * with the audit log to detect tampering.
 */
@Component
class TeamRecords implements RecordDeclaration {

    private static final String INITIATIVE = "initiative";

    private final AuditedRows rows;

    TeamRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("team", "initiative_member")
                .liveTable(
                        LiveTable.of("team-members", "initiative_member it", "/initiatives/{it.initiative}/direction")
                                .keyedByText("concat(it.initiative, '-', it.person, '-', it.role)")
                                .where("it.role <> 'SERVICE_ACCOUNT'")
                                .initiative("it.initiative")
                                .person("person", "it.person")
                                .code("role", "it.role", "Role", TeamRole.values())
                                .time("since", "it.since"))
                .searchable(Searchable.of(
                                "team-member",
                                "person_view it JOIN initiative_member m ON m.person = it.id AND m.role <> 'SERVICE_ACCOUNT'",
                                "it.display_name",
                                "/initiatives/{m.initiative}/direction")
                        .inInitiative("m.initiative"))
                .readableBy(READERS)
                .events(
                        InitiativeAuditEvents.STAND_IN_NAMED,
                        InitiativeAuditEvents.STAND_IN_OVER,
                        InitiativeAuditEvents.SUCCEEDED,
                        InitiativeAuditEvents.TEAM_JOINED,
                        InitiativeAuditEvents.TEAM_LEFT)
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                                INITIATIVE,
                                Set.of(
                                        SharedAuditEvents.INITIATIVE_REGISTERED,
                                        InitiativeAuditEvents.STAND_IN_NAMED,
                                        InitiativeAuditEvents.SUCCEEDED,
                                        InitiativeAuditEvents.STAND_IN_OVER,
                                        InitiativeAuditEvents.TEAM_JOINED,
                                        InitiativeAuditEvents.TEAM_LEFT),
                                List.of(),
                                List.of(Team.TOLD, Team.SINCE),
                                Match.COPY,
                                of("""
                                        SELECT i.id AS initiative, (SELECT coalesce(jsonb_agg(jsonb_build_object('person', m.person, 'role', m.role)
                                          ORDER BY m.role, m.person), '[]') FROM initiative_member m WHERE m.initiative = i.id) AS "team:json",
                                          (SELECT coalesce(jsonb_agg(m.since ORDER BY m.role, m.person), '[]') FROM initiative_member m
                                            WHERE m.initiative = i.id) AS "teamSince:json"
                                        FROM initiative i
                                        """, AuditedRows.moments(Team.SINCE)))
                        .since(Team.TOLD, Team.SINCE),
                new Comparison(
                        INITIATIVE,
                        Set.of(
                                SharedAuditEvents.INITIATIVE_REGISTERED,
                                InitiativeAuditEvents.STAND_IN_NAMED,
                                InitiativeAuditEvents.SUCCEEDED,
                                InitiativeAuditEvents.STAND_IN_OVER),
                        List.of(),
                        List.of("standIn", "standInUntil"),
                        Match.COPY,
                        of(
                                "SELECT id AS initiative, stand_in AS \"standIn\", stand_in_until AS \"standInUntil\" FROM initiative"),
                        new StandIns()));
    }

    /** Only the entry that names an acting director has a value; other entries clear it. */
    private static final class StandIns implements Reading {

        @Override
        public @Nullable Object of(String event, @Nullable Object value) {
            return event.equals(InitiativeAuditEvents.STAND_IN_NAMED) ? value : NOTHING;
        }

        @Override
        public String called(String field, String event, Map<String, @Nullable Object> data) {
            return !event.equals(InitiativeAuditEvents.STAND_IN_NAMED)
                    ? field
                    : field.equals("standIn") ? "person" : "until";
        }
    }

    private Rows of(String query) {
        return of(query, values -> {});
    }

    private Rows of(String query, Consumer<Map<String, @Nullable Object>> derive) {
        return rows.of("/initiatives/{id}", INITIATIVE, query, derive);
    }
}
