package org.hito.firms.event;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.annulment.batch.ImportItem;
import org.hito.annulment.batch.ImportReversal;
import org.hito.annulment.batch.KeptReason;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks in the firms of an imported attendance list, and can undo that import. An imported check-in has no time, so any
 * check-in made at the event overrides it and counts as a later change.
 */
@Component
public class ImportedGuests implements ImportReversal {

    /** A guest has no id of its own. */
    private static final String ID = "md5(g.encounter::text || g.firm::text)::uuid";

    record EarlierMark(@Nullable Boolean came, @Nullable Instant markedAt) {}

    record Mark(UUID id, UUID encounter, UUID firm, boolean changed, boolean used) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final GuestTable guests;
    private final AttendanceCalls calls;
    private final FirmEventAuditWriter auditLog;

    ImportedGuests(
            JdbcClient jdbc, JsonMapper json, GuestTable guests, AttendanceCalls calls, FirmEventAuditWriter auditLog) {
        this.jdbc = jdbc;
        this.json = json;
        this.guests = guests;
        this.calls = calls;
        this.auditLog = auditLog;
    }

    /** The caller has checked the permission and locked the event. */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<ImportItem> checkIn(FirmEvent event, List<UUID> firms) {
        UUID[] ids = firms.toArray(UUID[]::new);
        List<ImportItem> items = new ArrayList<>(jdbc.sql("""
                        UPDATE encounter_guest g SET came = true, marked_at = NULL
                        FROM encounter_guest was JOIN organisation_view o ON o.id = was.firm
                        WHERE was.encounter = ? AND coalesce(o.merged_into, o.id) = ANY (?)
                          AND g.encounter = was.encounter AND g.firm = was.firm
                        RETURNING %s AS id, was.came, was.marked_at
                        """.formatted(ID))
                .param(event.id())
                .param(ids)
                .query((row, n) -> new ImportItem(
                        type(),
                        row.getObject("id", UUID.class),
                        json.writeValueAsString(Rows.of(EarlierMark.class).mapRow(row, n))))
                .list());
        Set<UUID> listed =
                guests.of(event.id()).stream().map(it -> it.firm().id()).collect(Collectors.toSet());
        items.addAll(jdbc.sql("INSERT INTO encounter_guest AS g (encounter, firm, unannounced, came)"
                        + " SELECT ?, unnest(?::uuid[]), true, true RETURNING " + ID)
                .param(event.id())
                .param(firms.stream().filter(it -> !listed.contains(it)).toArray(UUID[]::new))
                .query((row, n) -> ImportItem.created(type(), row.getObject(1, UUID.class)))
                .list());
        auditLog.checkedIn(event, firms.size());
        calls.endAfterCheckIn(event);
        return items;
    }

    @Override
    public String type() {
        return "attendance";
    }

    @Override
    public Map<UUID, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<UUID, ImportItem> byId = items.stream().collect(Collectors.toMap(ImportItem::record, it -> it));
        Map<UUID, KeptReason> kept = new HashMap<>();
        for (Mark mark : marks(items)) {
            if (mark.changed() || mark.used()) {
                kept.put(mark.id(), mark.changed() ? KeptReason.CHANGED : KeptReason.USED);
            } else {
                restore(mark, Objects.requireNonNull(byId.get(mark.id())).replaced());
            }
        }
        return kept;
    }

    private void restore(Mark mark, @Nullable String replaced) {
        if (replaced == null) {
            guests.remove(mark.encounter(), mark.firm());
            return;
        }
        EarlierMark earlier = json.readValue(replaced, EarlierMark.class);
        jdbc.sql("UPDATE encounter_guest SET came = ?, marked_at = ? WHERE encounter = ? AND firm = ?")
                .param(earlier.came())
                .param(earlier.markedAt() == null ? null : Timestamp.from(earlier.markedAt()))
                .params(mark.encounter(), mark.firm())
                .update();
    }

    /** Sales and agreed contacts rest on the attendance, and a planned meeting on the place in the guest list. */
    private List<Mark> marks(List<ImportItem> items) {
        return jdbc.sql("""
                        SELECT %1$s AS id, encounter, firm, marked_at IS NOT NULL AS changed,
                          EXISTS (SELECT 1 FROM encounter_deal d
                                  WHERE d.encounter = g.encounter AND g.firm IN (d.seller, d.buyer))
                          OR EXISTS (SELECT 1 FROM encounter_contact c
                                     WHERE c.encounter = g.encounter AND g.firm IN (c.firm, c.other))
                          OR %1$s = ANY (:added) AND (answer IS NOT NULL OR EXISTS (SELECT 1 FROM encounter_meeting m
                                     WHERE m.encounter = g.encounter AND g.firm IN (m.one, m.other))
                            OR EXISTS (SELECT 1 FROM business_question q
                                       WHERE q.encounter = g.encounter AND q.organisation = g.firm)) AS used
                        FROM encounter_guest g WHERE %1$s = ANY (:ids) FOR UPDATE OF g
                        """.formatted(ID))
                .param("ids", items.stream().map(ImportItem::record).toArray(UUID[]::new))
                .param(
                        "added",
                        items.stream()
                                .filter(it -> it.replaced() == null)
                                .map(ImportItem::record)
                                .toArray(UUID[]::new))
                .query(Rows.of(Mark.class))
                .list();
    }

    /** Anyone who can see the import can see its event. */
    @Override
    public Optional<Link> link(UUID record) {
        return jdbc.sql(
                        "SELECT g.encounter, o.name FROM encounter_guest g JOIN organisation_view o ON o.id = g.firm WHERE "
                                + ID + " = ?")
                .param(record)
                .query((row, n) ->
                        new Link(row.getString("name"), "/encounters/" + row.getString("encounter") + "/door"))
                .optional();
    }
}
