package org.hito.firms.encounter;

import static org.hito.audit.TrailedRecords.Match.COPY;
import static org.hito.audit.TrailedRecords.Match.LAST;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.TrailedRecords;
import org.hito.audit.record.TrailedRows;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Where the trail holds what encounters are, how they went, and which firms said that they come. */
@Component
class EncounterRecords implements TrailedRecords {

    private static final String ENCOUNTER = "encounter";
    private static final String CONVENED = "business.encounter-convened";
    private static final List<String> ANNOUNCED = List.of("purpose", "place", "agenda", "rules");

    /** How an encounter stands after an entry. */
    private static final Map<String, EncounterStatus> STANDS = Map.of(
            CONVENED,
            EncounterStatus.CALLED,
            "business.encounter-concluded",
            EncounterStatus.TOOK_PLACE,
            "business.encounter-called-off",
            EncounterStatus.CALLED_OFF);

    /** Whoever was taken off the list and invited again has not answered yet. */
    private static final Map<String, String> ANSWERED = Map.of(
            "business.invitation-accepted", GuestAnswer.YES.name(),
            "business.invitation-declined", GuestAnswer.NO.name(),
            "business.guest-taken-off", NOTHING);

    private final TrailedRows rows;

    EncounterRecords(TrailedRows rows) {
        this.rows = rows;
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                new Kind(
                        ENCOUNTER,
                        Set.of(CONVENED, "business.encounter-changed"),
                        List.of(ENCOUNTER),
                        List.of("name", "kind", "firstDay", "lastDay"),
                        LAST,
                        encounters("name, kind, first_day AS \"firstDay\", last_day AS \"lastDay\""),
                        Reading::unlessErased),
                new Kind(
                                ENCOUNTER,
                                Set.of(CONVENED, "business.encounter-changed"),
                                List.of(ENCOUNTER),
                                ANNOUNCED,
                                COPY,
                                encounters("purpose, place, agenda, CASE WHEN rules ~ '\\S' THEN rules END AS rules"),
                                Reading::unlessErased)
                        .since(ANNOUNCED.toArray(String[]::new)),
                new Kind(
                        ENCOUNTER,
                        STANDS.keySet(),
                        List.of(ENCOUNTER),
                        List.of(STATUS, "summary"),
                        COPY,
                        encounters("status, summary"),
                        EncounterRecords::concluded),
                // under whatever name a firm that was merged stands on the list, its answer is that of the other since
                new Kind(
                                "guest",
                                ANSWERED.keySet(),
                                List.of(ENCOUNTER, EncounterTrail.FIRM),
                                List.of("coming"),
                                COPY,
                                rows.of(
                                        "/encounters/{id}",
                                        ENCOUNTER,
                                        """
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

    private Rows encounters(String values) {
        return rows.of(
                "/encounters/{id}", ENCOUNTER, "SELECT id AS encounter, initiative, " + values + " FROM encounter");
    }
}
