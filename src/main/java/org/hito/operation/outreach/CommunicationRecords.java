package org.hito.operation.outreach;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.community.CommunityCalendar;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record type of an initiative's communications to its audiences. */
@Component
class CommunicationRecords implements RecordDeclaration {

    static final RecordType<Communication> TYPE = RecordType.simple(
                    "communication", "operation_communication", Communication::initiative)
            .liveTable(LiveTable.of(
                            "communications",
                            "operation_communication it",
                            "/initiatives/{it.initiative}/communications")
                    .files("it.material")
                    .initiative("it.initiative")
                    .text("text", "it.told")
                    .code("audience", "it.audience", "Audience", PublicAudience.values())
                    .flag("press", "it.audience = 'ECONOMIC_PRESS' OR it.means && ARRAY['PRESS', 'INTERVIEWS']")
                    .date("date", "it.on_day")
                    .integer("reach", "it.reach"))
            .readableBy(READERS)
            .searchable(Searchable.of(
                            "communication",
                            "operation_communication it",
                            "it.told",
                            "/initiatives/{it.initiative}/communications")
                    .dated("it.on_day"))
            .events(OperationAuditEvents.COMMUNICATED)
            .amendable(
                    "communication",
                    OperationAuditEvents.COMMUNICATION_CORRECTED,
                    OperationAuditEvents.COMMUNICATION_ANNULLED)
            .listedOn("/initiatives/{id}/communications")
            .files(PageFiles.of(
                    "/initiatives/{id}/communications",
                    "SELECT initiative AS id, initiative, material AS files FROM operation_communication"));

    private static final List<String> LATER = List.of("means", "documents", "recordedAt");

    private final AuditedRows rows;

    CommunicationRecords(AuditedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE.comparedBy(this::comparisons));
    }

    @Bean
    static Register<Communication> communicationRegister(
            Registers registers, TeamAccess team, CommunityCalendar calendar) {
        return registers
                .of(TYPE, Communication.class)
                .writableBy(row -> team.permission(row.initiative()))
                .form("record-communication", OperationAuditEvents.COMMUNICATED, "day=on_day")
                .checkedBy((row, answers) -> answers.notInFuture("day", calendar))
                .with(it -> it.titledBy("it.told"));
    }

    private List<Comparison> comparisons() {
        return List.of(new Comparison(
                        "communication",
                        Set.of(OperationAuditEvents.COMMUNICATED),
                        List.of("id"),
                        List.of("audience", "told", "day", "reach", AUTHOR, "means", "documents", "recordedAt"),
                        Match.EACH,
                        rows.of("/initiatives/{id}/communications", "initiative", """
                                SELECT id, initiative, audience, told, on_day AS day, reach, recorded_by AS actor, to_jsonb(means)::text AS "means:json",
                                  to_jsonb(material)::text AS "documents:json", recorded_at AS "recordedAt"
                                FROM operation_communication
                                """),
                        Reading::unlessErased)
                .since(LATER.toArray(String[]::new)));
    }
}
