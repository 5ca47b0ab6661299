package org.hito.firms.event;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.organisation.register.SurvivingOrganisationSql;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to the guests of firm events. Merged firms count as one guest, which attended if either did. */
@Component
class GuestTable {

    private static final Rows<Guest> ROW = Rows.of(Guest.class);

    private static final String SELECT = """
            SELECT DISTINCT ON (g.encounter, f.id) g.*, f.id AS firm_id, f.name AS firm_name
            FROM encounter_guest g
            """ + SurvivingOrganisationSql.join("f", "g.firm");
    private static final String ORDER =
            " ORDER BY g.encounter, f.id, g.came DESC NULLS LAST, g.answered_at DESC NULLS LAST";

    /** Matches the firm and any firm that was merged into it. */
    private static final String FIRM =
            "firm IN (SELECT id FROM organisation_view WHERE id = :firm OR merged_into = :firm)";

    private final JdbcClient jdbc;

    GuestTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Sorted by name. */
    List<Guest> of(UUID firmEventId) {
        return RequestCache.read(
                new Of(firmEventId),
                () -> jdbc.sql(SELECT + " WHERE g.encounter = ?" + ORDER).param(firmEventId).query(ROW).list().stream()
                        .sorted(Comparator.comparing(
                                (Guest it) -> it.firm().name().toLowerCase(java.util.Locale.ROOT)))
                        .toList());
    }

    private record Of(UUID encounter) {}

    /** An event, and how one firm took part in it. */
    record Attendance(
            UUID encounter,
            UUID initiative,
            EncounterKind kind,
            String name,
            String place,
            LocalDate day,
            Guest guest) {}

    /** The guests of all firm events of an initiative, those of the oldest event first. */
    List<Attendance> ofInitiative(UUID initiative) {
        return jdbc.sql(withEvents("JOIN encounter own ON own.id = g.encounter WHERE own.initiative = ?")
                        + "ORDER BY e.first_day, e.at, e.id DESC, it.firm_id")
                .param(initiative)
                .query(GuestTable::attendance)
                .list();
    }

    /** The events that a firm attended or was invited to, unless they were called off. */
    List<Attendance> ofFirm(UUID firm) {
        return jdbc.sql(withEvents("WHERE g." + FIRM) + "WHERE e.status <> :off")
                .param("firm", firm)
                .param("off", FirmEventStatus.CALLED_OFF.name())
                .query(GuestTable::attendance)
                .list();
    }

    /** @param chosen the clauses that choose among {@code encounter_guest g} */
    private static String withEvents(String chosen) {
        return """
                SELECT it.*, e.initiative, e.kind, e.name, e.place, e.first_day
                FROM (%s %s %s) it JOIN encounter e ON e.id = it.encounter
                """.formatted(SELECT, chosen, ORDER);
    }

    private static Attendance attendance(ResultSet row, int number) throws SQLException {
        return new Attendance(
                row.getObject("encounter", UUID.class),
                row.getObject("initiative", UUID.class),
                EncounterKind.valueOf(row.getString("kind")),
                row.getString("name"),
                row.getString("place"),
                row.getObject("first_day", LocalDate.class),
                ROW.mapRow(row, number));
    }

    Optional<Guest> find(UUID firmEventId, UUID firm) {
        return of(firmEventId).stream()
                .filter(it -> it.firm().id().equals(firm))
                .findFirst();
    }

    void invite(UUID firmEventId, Collection<UUID> firms) {
        firms.forEach(
                firm -> jdbc.sql("INSERT INTO encounter_guest (encounter, firm) VALUES (?, ?) ON CONFLICT DO NOTHING")
                        .params(firmEventId, firm)
                        .update());
    }

    void answer(
            UUID firmEventId, UUID firm, GuestAnswer answer, @Nullable String who, @Nullable String wish, Instant at) {
        jdbc.sql("UPDATE encounter_guest SET answer = :answer, who = :who, wish = :wish, answered_at = :at"
                        + " WHERE encounter = :encounter AND " + FIRM)
                .param("answer", answer.name())
                .param("who", who)
                .param("wish", wish)
                .param("at", Timestamp.from(at))
                .param("encounter", firmEventId)
                .param("firm", firm)
                .update();
    }

    /** Removes a firm that was invited by mistake. */
    void remove(UUID firmEventId, UUID firm) {
        jdbc.sql("DELETE FROM encounter_guest WHERE encounter = :encounter AND " + FIRM)
                .param("encounter", firmEventId)
                .param("firm", firm)
                .update();
    }

    /** Adds a firm that came without an invitation. */
    void addUnannounced(UUID firmEventId, UUID firm) {
        jdbc.sql("""
                        INSERT INTO encounter_guest (encounter, firm, unannounced) VALUES (?, ?, true) ON CONFLICT DO NOTHING
                        """).params(firmEventId, firm).update();
    }

    /** If the event had a check-in, marks all unmarked guests as absent. A phone that syncs later can still override this. */
    void markRestAbsent(UUID firmEventId) {
        jdbc.sql("""
                        UPDATE encounter_guest g SET came = false WHERE encounter = ? AND came IS NULL
                          AND EXISTS (SELECT 1 FROM encounter_guest WHERE encounter = g.encounter AND came)
                        """).param(firmEventId).update();
    }

    /** Returns false if the firm already has a later mark. */
    boolean mark(UUID firmEventId, UUID firm, boolean came, Instant at) {
        return jdbc.sql("UPDATE encounter_guest SET came = :came, marked_at = :at WHERE encounter = :encounter AND "
                                + FIRM + " AND (marked_at IS NULL OR marked_at < :at)")
                        .param("came", came)
                        .param("at", Timestamp.from(at))
                        .param("encounter", firmEventId)
                        .param("firm", firm)
                        .update()
                > 0;
    }
}
