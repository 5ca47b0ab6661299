package org.hito.firms.directory;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.firms.FirmAuditEvents;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to firms' entries in the business directory; it also logs their changes. Callers check access. */
@Component
class ListingTable {

    static final String WITH_FIRM =
            "business_listing it JOIN LATERAL (SELECT name, municipality FROM organisation_view WHERE id = it.organisation OFFSET 0) o ON true";

    private static final String PARTICIPANTS =
            "SELECT s.initiative FROM actor_standing s WHERE s.standing IN ('PARTICIPANT', 'TO_DECIDE')";

    /** The one condition for appearing anywhere: it is the firm's latest listing, it is not withdrawn, and the firm participates. */
    static final String LISTED = """
            NOT it.withdrawn AND EXISTS (%s AND s.initiative = it.initiative AND s.organisation = it.organisation)
            AND NOT EXISTS (SELECT 1 FROM business_listing newer
              WHERE newer.initiative = it.initiative AND newer.organisation = it.organisation AND (newer.at, newer.id) > (it.at, it.id))
            """.formatted(PARTICIPANTS);

    private static final Rows<Listing> ROW = Rows.of(Listing.class);
    private static final String SELECT = "SELECT it.*, o.name AS firm, o.municipality FROM " + WITH_FIRM + " WHERE ";

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final Clock clock;
    private final AuditLog auditLog;

    ListingTable(
            JdbcClient jdbc,
            InitiativeLocks locks,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            Clock clock,
            AuditLog auditLog) {
        this.jdbc = jdbc;
        this.locks = locks;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.clock = clock;
        this.auditLog = auditLog;
    }

    /** The listings that contain all search terms, by the firm's name. */
    PageOf<Listing> search(UUID initiative, String terms, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<Listing> rows = jdbc.sql(SELECT + LISTED + """
                        AND it.initiative = :initiative AND searchable_text(concat_ws(' ', o.name, o.municipality, it.offers, it.seeks)) LIKE ALL (:terms)
                        AND (:id::uuid IS NULL OR (searchable_text(o.name), it.id) > (searchable_text(:name::text), :id::uuid))
                        ORDER BY searchable_text(o.name), it.id LIMIT :rows
                        """)
                .param("initiative", initiative)
                .param("terms", SearchPatterns.all(terms))
                .param("id", cursor == null ? null : cursor.id(0))
                .param("name", cursor == null ? null : cursor.part(1))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.id(), it.firm()));
    }

    Optional<Listing> listed(UUID id) {
        return jdbc.sql(SELECT + LISTED + " AND it.id = ?").param(id).query(ROW).optional();
    }

    /** The firm's listing, even if it is withdrawn. */
    Optional<Listing> latest(UUID initiative, UUID firm) {
        return jdbc.sql(SELECT + "it.initiative = ? AND it.organisation = ? ORDER BY it.at DESC, it.id DESC LIMIT 1")
                .params(initiative, firm)
                .query(ROW)
                .optional();
    }

    List<UUID> initiativesOf(UUID firm) {
        return jdbc.sql(PARTICIPANTS + " AND s.organisation = ?")
                .param(firm)
                .query(UUID.class)
                .list();
    }

    /** Creates or replaces the firm's listing. A form without an agreement was sent by the firm itself. */
    Listing publish(UUID initiative, UUID firm, ListingForm form) {
        locks.lock(initiative);
        UUID id = latest(initiative, firm).map(Listing::id).orElseGet(UUID::randomUUID);
        jdbc.sql("""
                        INSERT INTO business_listing (id, initiative, organisation, offers, seeks, website, agreement, agreed_on, withdrawn, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, false, ?, ?)
                        ON CONFLICT (id) DO UPDATE SET offers = excluded.offers, seeks = excluded.seeks, website = excluded.website,
                          agreement = excluded.agreement, agreed_on = excluded.agreed_on, withdrawn = false, person = excluded.person, at = excluded.at
                        """)
                .params(id, initiative, firm)
                .param(form.offers())
                .param(form.seeks())
                .param(form.website())
                .param(Objects.requireNonNullElse(form.agreement(), Listing.ListingAgreement.OWN_ACCOUNT)
                        .name())
                .param(Objects.requireNonNullElse(form.agreedOn(), calendar.today()))
                .params(currentUser.person(), Timestamp.from(clock.instant()))
                .update();
        return log(FirmAuditEvents.LISTING_PUBLISHED, id);
    }

    Listing withdraw(Listing listing) {
        jdbc.sql("UPDATE business_listing SET withdrawn = true, person = ?, at = ? WHERE id = ?")
                .params(currentUser.person(), Timestamp.from(clock.instant()), listing.id())
                .update();
        return log(FirmAuditEvents.LISTING_WITHDRAWN, listing.id());
    }

    private Listing log(String event, UUID id) {
        Listing stored = jdbc.sql(SELECT + "it.id = ?").param(id).query(ROW).single();
        auditLog.record(ListingRecords.TYPE.entry(event, stored));
        return stored;
    }
}
