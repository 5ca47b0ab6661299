package org.hito.firms.event;

import static org.hito.audit.Comparison.Match.COPY;
import static org.hito.audit.Comparison.Match.LAST;
import static org.hito.audit.Comparison.NOTHING;
import static org.hito.audit.Comparison.STATUS;
import static org.hito.audit.record.ReadRule.TEAM;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.initiative.TeamAccess;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for events held for firms, such as fairs, with their guests and planned
 * meetings.
 */
@Component
class FirmEventRecords implements RecordDeclaration {

    private static final String ENCOUNTER = "encounter";
    private static final List<String> ANNOUNCED = List.of("purpose", "place", "agenda", "rules");

    /** The audit events that set the name, the dates and the texts. */
    private static final Set<String> DESCRIBED = Set.of(
            FirmAuditEvents.ENCOUNTER_CONVENED, FirmAuditEvents.ENCOUNTER_RECORDED, FirmAuditEvents.ENCOUNTER_CHANGED);

    /** The status that each audit event sets. */
    private static final Map<String, FirmEventStatus> STANDS = Map.of(
            FirmAuditEvents.ENCOUNTER_CONVENED,
            FirmEventStatus.CALLED,
            FirmAuditEvents.ENCOUNTER_RECORDED,
            FirmEventStatus.TOOK_PLACE,
            FirmAuditEvents.ENCOUNTER_CONCLUDED,
            FirmEventStatus.TOOK_PLACE,
            FirmAuditEvents.ENCOUNTER_CALLED_OFF,
            FirmEventStatus.CALLED_OFF);

    /** The reply that each audit event sets. A firm that was removed and invited again has not replied yet. */
    private static final Map<String, String> ANSWERED = Map.of(
            FirmAuditEvents.INVITATION_ACCEPTED, GuestAnswer.YES.name(),
            FirmAuditEvents.INVITATION_DECLINED, GuestAnswer.NO.name(),
            FirmAuditEvents.GUEST_TAKEN_OFF, NOTHING);

    private final AuditedRows rows;
    private final FirmEvents firmEvents;

    FirmEventRecords(AuditedRows rows, FirmEvents firmEvents) {
        this.rows = rows;
        this.firmEvents = firmEvents;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("encounter", "encounter")
                .notCompared(
                        "who attended an event and who met whom",
                        "These are working notes. Invitation answers, agreed contacts and sales are compared.")
                .liveTable(LiveTable.of("encounters", "encounter it", "/encounters/{it.id}")
                        .initiative("it.initiative")
                        .text("name", "it.name")
                        .code("kind", "it.kind", "EncounterKind")
                        .code("status", "it.status", "status", FirmEventStatus.values())
                        .date("date", "it.first_day"))
                .searchable(Searchable.of("event", "encounter it", "it.name", "/encounters/{it.id}")
                        .matching("it.name || ' ' || it.place")
                        .noting("it.place")
                        .dated("it.first_day"))
                .parts("encounter_guest", "encounter_meeting")
                .readableBy(TEAM)
                .events(
                        FirmAuditEvents.ENCOUNTER_CALLED_OFF,
                        FirmAuditEvents.ENCOUNTER_CHANGED,
                        FirmAuditEvents.ENCOUNTER_CONCLUDED,
                        FirmAuditEvents.ENCOUNTER_CONVENED,
                        FirmAuditEvents.ENCOUNTER_RECORDED,
                        FirmAuditEvents.FIRMS_INVITED,
                        FirmAuditEvents.GUEST_TAKEN_OFF,
                        FirmAuditEvents.GUESTS_SEEN,
                        FirmAuditEvents.INVITATION_ACCEPTED,
                        FirmAuditEvents.INVITATION_DECLINED,
                        FirmAuditEvents.MEETINGS_PLANNED)
                .amendable("event", FirmAuditEvents.ENCOUNTER_CORRECTED, FirmAuditEvents.ENCOUNTER_ANNULLED)
                .processes(TEAM, "encounter")
                .ownedBy("initiative")
                .keepsOrganisation("encounter_guest.firm", "encounter_meeting.one", "encounter_meeting.other")
                .page("/encounters/{id}")
                .listedOn("/initiatives/{id}/encounters")
                .titledBy("name")
                .linkedBy("encounter", 120, firmEvents::get)
                .comparedBy(this::comparisons));
    }

    @Bean
    static RowCorrections eventRegister(Registers registers, TeamAccess team, FirmEventCorrectionGuard corrections) {
        return registers
                .corrections("event")
                .titledBy("it.name")
                .shownOn("/encounters/{it.id}")
                .listedOn("/initiatives/{it.initiative}/encounters")
                .writableBy(row -> team.permission(row.initiative()))
                .form("convene-encounter", "kind", "name", "purpose", "place", "agenda", "rules")
                .beforeSave(corrections::requireCorrectable)
                .afterChange(corrections::endBusinessOfWorkshop)
                .keptBy(corrections::requireNobodyExpected)
                .beforeAnnul(corrections::end)
                .parts(
                        "encounter_guest",
                        "encounter_meeting",
                        "encounter_change",
                        "business_question",
                        "encounter_opinion");
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        ENCOUNTER,
                        DESCRIBED,
                        List.of(ENCOUNTER),
                        List.of("name", "kind", "firstDay", "lastDay"),
                        LAST,
                        firmEvents("name, kind, first_day AS \"firstDay\", last_day AS \"lastDay\""),
                        Reading::unlessErased),
                new Comparison(
                                ENCOUNTER,
                                DESCRIBED,
                                List.of(ENCOUNTER),
                                ANNOUNCED,
                                COPY,
                                firmEvents("purpose, place, agenda, CASE WHEN rules ~ '\\S' THEN rules END AS rules"),
                                Reading::unlessErased)
                        .since(ANNOUNCED.toArray(String[]::new)),
                new Comparison(
                        ENCOUNTER,
                        STANDS.keySet(),
                        List.of(ENCOUNTER),
                        List.of(STATUS, "summary"),
                        COPY,
                        firmEvents("status, summary"),
                        FirmEventRecords::concluded),
                // a merged firm's reply counts for the surviving firm, under whichever name it is listed
                new Comparison(
                                "guest",
                                ANSWERED.keySet(),
                                List.of(ENCOUNTER, FirmEventAuditWriter.FIRM),
                                List.of("coming"),
                                COPY,
                                rows.of("/encounters/{id}", ENCOUNTER, """
                                        SELECT g.encounter, g.firm AS organisation, e.initiative, g.answer AS coming
                                        FROM encounter_guest g JOIN encounter e ON e.id = g.encounter
                                        WHERE g.firm NOT IN (SELECT id FROM organisation WHERE merged_into IS NOT NULL
                                          UNION ALL SELECT merged_into FROM organisation WHERE merged_into IS NOT NULL)
                                        """),
                                (event, value) -> ANSWERED.get(event))
                        .since("coming"));
    }

    private static @Nullable Object concluded(String event, @Nullable Object value) {
        if (event.equals(value)) {
            return String.valueOf(STANDS.get(event));
        }
        return value == null ? NOTHING : Reading.unlessErased(event, value);
    }

    private Rows firmEvents(String values) {
        return rows.of(
                "/encounters/{id}", ENCOUNTER, "SELECT id AS encounter, initiative, " + values + " FROM encounter");
    }
}
