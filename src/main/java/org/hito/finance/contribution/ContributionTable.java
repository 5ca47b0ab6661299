package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditStream;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * SQL access to contributions (cash or goods pledged to an initiative). Their status is derived from their receipts and
 * expenses.
 */
@Component
class ContributionTable {

    static final String INITIATIVE = "SELECT initiative FROM contribution WHERE id = :id";

    private static final Rows<Contribution> ROW = Rows.of(Contribution.class);

    /** When the project or the initiative of the contribution {@code it} ended. It is null while both run. */
    static final String ENDED_AT = """
            least((SELECT p.ended_at FROM finance_project p WHERE p.id = it.project),
              (SELECT coalesce(i.closed_at, i.registered_at) FROM initiative_view i WHERE i.id = it.initiative AND i.status = 'CLOSED'))
            """;

    static final String ENDED = ENDED_AT + " IS NOT NULL";

    static final String SETTLED_AT = ClosureOutcomes.cashSettledAt("it.id");

    private static final String SELECT = """
            SELECT * FROM (
              SELECT *, valid_from AS "from", quantity AS measure_quantity, unit AS measure_unit, valuation AS measure_valuation,
                coalesce(pledged_on, (promised_at AT TIME ZONE '%1$s')::date) AS day, withdrawn_at IS NOT NULL AS withdrawn,
                %2$s AS ended, (%3$s AT TIME ZONE '%1$s')::date AS settled_on
              FROM contribution_entered it) it
            """;

    private static final String UNTIL = """
            SELECT it.id, it.initiative, it.project, it.organisation, it.contributor, it.contributor_kind, it.source, it.in_kind,
              it.quantity AS measure_quantity, it.unit AS measure_unit, it.valuation AS measure_valuation, t.amount, it.currency,
              t.signed, d.due, nullif(it.first_due, d.due) AS first_due, it.valid_from AS "from", t.until, it.pledged_on, d.day,
              t.purpose, it.evidence, m.received, m.refunded, m.additional, m.spent, w.written_off, false AS withdrawn, false AS annulled,
              it.told_by, it.promised_at, ((%1$s) AT TIME ZONE :zone)::date <= :day IS TRUE AS ended, it.application, it.decision_due,
              CASE WHEN d.settled_on <= :day THEN d.settled_on END AS settled_on,
              CASE WHEN m.received + m.refunded - m.additional >= t.amount - w.written_off THEN 'RECEIVED'
                WHEN t.signed THEN 'SIGNED' ELSE 'PROMISED' END AS status
            FROM contribution_now it
            CROSS JOIN LATERAL (
              SELECT number, amount_before AS amount, purpose_before AS purpose, signed_before AS signed, until_before AS until
              FROM contribution_amendment WHERE contribution = it.id AND day > :day
              UNION ALL SELECT NULL, it.amount, it.purpose, it.signed, it.until ORDER BY number LIMIT 1) t
            CROSS JOIN LATERAL (
              SELECT count(*) AS entries, coalesce(sum(amount) FILTER (WHERE kind = 'RECEIVED'), 0) AS received,
                coalesce(-sum(amount) FILTER (WHERE amount < 0), 0) AS refunded,
                coalesce(sum(amount) FILTER (WHERE additional), 0) AS additional,
                coalesce(sum(amount) FILTER (WHERE kind = 'SPENT'), 0) AS spent
              FROM finance_movement WHERE contribution = it.id AND day <= :day) m
            CROSS JOIN LATERAL (
              SELECT coalesce(sum(written_off), 0) AS written_off FROM contribution_write_off WHERE contribution = it.id AND day <= :day) w
            CROSS JOIN LATERAL (
              SELECT coalesce(it.pledged_on, (it.promised_at AT TIME ZONE :zone)::date) AS day,
                (%2$s AT TIME ZONE :zone)::date AS settled_on,
                coalesce((SELECT due_before FROM contribution_change c WHERE c.contribution = it.id
                  AND c.kind IN ('RESCHEDULED', 'AMENDED') AND c.day > :day ORDER BY c.number LIMIT 1), it.due) AS due) d
            WHERE it.initiative = ANY (:initiatives) AND (d.day <= :day OR m.entries > 0)
              AND (it.withdrawn_at IS NULL OR (it.withdrawn_at AT TIME ZONE :zone)::date > :day)
            ORDER BY lower(it.contributor COLLATE "es-x-icu"), it.promised_at, it.id
            """;

    /** Null components do not filter. */
    record Filter(
            @Nullable UUID initiative,
            @Nullable UUID project,
            @Nullable UUID organisation,
            @Nullable ContributionSource source,
            @Nullable ContributionStatus status) {}

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final InitiativeLocks locks;

    ContributionTable(JdbcClient jdbc, InitiativeAccess access, CommunityCalendar calendar, InitiativeLocks locks) {
        this.access = access;
        this.jdbc = jdbc;
        this.calendar = calendar;
        this.locks = locks;
    }

    private String select() {
        return SELECT.formatted(calendar.zone().getId(), ENDED, SETTLED_AT);
    }

    /** Also finds one that is withdrawn or annulled. */
    Optional<Contribution> find(UUID id) {
        return RequestCache.read(
                new One(id),
                () -> jdbc.sql(select() + " WHERE id = ?").param(id).query(ROW).optional());
    }

    private record One(UUID id) {}

    /** Locks the contribution's initiative, so that its movements are recorded one at a time. */
    Optional<Contribution> locked(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return find(id);
    }

    /** Returns the active pledges to an initiative and its projects, sorted by contributor. */
    List<Contribution> of(UUID initiative) {
        return pledges("initiative = ?", initiative);
    }

    /** Its open and refused applications, including those of its projects. */
    List<Contribution> applications(UUID initiative) {
        return active("initiative = ? AND decision_due IS NOT NULL", initiative);
    }

    List<Contribution> ofAll(Collection<UUID> initiatives) {
        return pledges("initiative = ANY (CAST((SELECT ?) AS uuid[]))", (Object) initiatives.toArray(UUID[]::new));
    }

    /** The contributions as they stood at the end of a day, by the days on which things happened. */
    List<Contribution> until(Collection<UUID> initiatives, LocalDate day) {
        return jdbc.sql(UNTIL.formatted(ENDED_AT, SETTLED_AT))
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("day", day)
                .param("zone", calendar.zone().getId())
                .query(ROW)
                .list();
    }

    List<Contribution> all(Collection<UUID> ids) {
        return pledges("id = ANY (?)", (Object) ids.toArray(UUID[]::new));
    }

    /** All that these forms have entered, oldest first, including the withdrawn and annulled ones. */
    List<Contribution> everEntered(UUID initiative, String... forms) {
        return jdbc.sql(select() + " WHERE initiative = ? AND told_by = ANY (?)"
                        + " ORDER BY promised_at, withdrawn_at NULLS LAST, id")
                .param(initiative)
                .param(forms)
                .query(ROW)
                .list();
    }

    /** The withdrawn contributions that a form has dropped. Only the audit log tells them from those that a user withdrew. */
    Set<UUID> droppedByForms(UUID initiative) {
        return jdbc.sql("""
                        SELECT c.id FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        JOIN contribution c ON c.initiative = ? AND c.id::text = audit_readable(v.data) ->> 'contribution'
                        WHERE e.stream = ? AND e.event = 'actor.contribution-dropped'
                        """)
                .params(initiative, AuditStream.initiative(initiative).name())
                .query(UUID.class)
                .set();
    }

    /** Its pledges and its applications. */
    List<Contribution> ofProject(UUID project) {
        return RequestCache.read(new OfProject(project), () -> active("project = ?", project));
    }

    private record OfProject(UUID id) {}

    /** Its pledges, without those of trials. */
    List<Contribution> ofOrganisation(UUID organisation) {
        return RequestCache.read(
                new OfOrganisation(organisation),
                () -> pledges("organisation = ? AND " + Exclusion.reported("initiative"), organisation));
    }

    private record OfOrganisation(UUID id) {}

    /** Returns the active contributions that were entered in the given form. */
    List<Contribution> enteredInForm(UUID initiative, @Nullable UUID project, String form) {
        return active(
                "initiative = ? AND project IS NOT DISTINCT FROM ?::uuid AND told_by = ?", initiative, project, form);
    }

    private List<Contribution> pledges(String which, Object param) {
        return active("decision_due IS NULL AND " + which, param);
    }

    private List<Contribution> active(String which, @Nullable Object... params) {
        return jdbc.sql(select() + " WHERE NOT withdrawn AND NOT annulled AND " + which
                        + " ORDER BY lower(contributor COLLATE \"es-x-icu\"), promised_at, id")
                .params(Arrays.asList(params))
                .query(ROW)
                .list();
    }

    /**
     * Returns a page plus one row, newest first, from the initiatives that the current user works in or audits. Includes
     * withdrawn contributions and applications only if requested.
     */
    List<Contribution> page(Filter filter, @Nullable Instant before, @Nullable UUID beforeId, int rows) {
        String which = " WHERE (SELECT " + InitiativeAccess.SEEN + " FROM initiative_view i WHERE i.id = initiative)"
                + (filter.initiative() == null ? "" : " AND initiative = :initiative")
                + (filter.project() == null ? "" : " AND project = :project")
                + (filter.organisation() == null ? "" : " AND organisation = :organisation")
                + (filter.source() == null ? "" : " AND source = :source")
                + (filter.status() == null
                        ? " AND withdrawn_at IS NULL AND decision_due IS NULL AND "
                                + Annulments.notAnnulled(Contribution.TYPE, "it.id")
                        : " AND status = :status")
                + (before == null ? "" : " AND (promised_at, id) < (:before, :beforeId)")
                + " ORDER BY promised_at DESC, id DESC LIMIT :rows";
        // compute the status only for the rows of the page, unless it is filtered on
        var query = access.bindWithoutSeats(jdbc.sql(
                        filter.status() == null
                                ? select() + " WHERE id IN (SELECT id FROM contribution it" + which
                                        + ") ORDER BY promised_at DESC, id DESC"
                                : select() + which))
                .param("initiative", filter.initiative())
                .param("project", filter.project())
                .param("organisation", filter.organisation())
                .param("source", name(filter.source()))
                .param("status", name(filter.status()))
                .param("rows", rows);
        if (before != null) {
            query = query.param("before", Timestamp.from(before)).param("beforeId", beforeId);
        }
        return query.query(ROW).list();
    }

    void add(UUID id, UUID initiative, @Nullable UUID project, String form, PledgeTerms pledgeTerms, Instant now) {
        List<@Nullable Object> values = new ArrayList<>(List.of(id, initiative));
        values.add(project);
        values.addAll(columnValues(pledgeTerms));
        values.add(form);
        values.add(Timestamp.from(now));
        values.add(pledgeTerms.pledgedOn());
        values.add(pledgeTerms.applied() ? Contribution.Application.OPEN.name() : null);
        jdbc.sql("""
                        INSERT INTO contribution (id, initiative, project, organisation, source, in_kind, quantity, unit, valuation, amount,
                          currency, signed, due, valid_from, until, purpose, evidence, decision_due, told_by, promised_at, pledged_on, application)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """).params(values).update();
    }

    /** Another day of decision opens a refused application again. */
    void change(UUID id, PledgeTerms pledgeTerms) {
        List<@Nullable Object> values = columnValues(pledgeTerms);
        values.add(pledgeTerms.due());
        values.add(pledgeTerms.decisionDue());
        values.add(pledgeTerms.applied());
        values.add(id);
        jdbc.sql("""
                        UPDATE contribution SET organisation = ?, source = ?, in_kind = ?, quantity = ?, unit = ?, valuation = ?, amount = ?,
                          currency = ?, signed = ?, due = ?, valid_from = ?, until = ?, purpose = ?, evidence = ?, decision_due = ?,
                          first_due = nullif(first_due, ?::date),
                          application = CASE WHEN decision_due = ?::date THEN application WHEN ? THEN 'OPEN'
                            WHEN application = 'AWARDED' THEN application END
                        WHERE id = ?
                        """).params(values).update();
    }

    void award(UUID id, LocalDate day, BigDecimal amount, @Nullable LocalDate due) {
        jdbc.sql("""
                        UPDATE contribution SET application = 'AWARDED', decision_due = NULL, pledged_on = ?, amount = ?, due = ?, first_due = NULL
                        WHERE id = ?
                        """).params(day, amount).param(due).param(id).update();
    }

    void refuse(UUID id) {
        jdbc.sql("UPDATE contribution SET application = 'REFUSED' WHERE id = ?")
                .param(id)
                .update();
    }

    void moveToForm(UUID id, String form) {
        jdbc.sql("UPDATE contribution SET told_by = ? WHERE id = ?")
                .params(form, id)
                .update();
    }

    void redate(UUID id, @Nullable LocalDate pledgedOn) {
        jdbc.sql("UPDATE contribution SET pledged_on = ? WHERE id = ?")
                .param(pledgedOn)
                .param(id)
                .update();
    }

    void reschedule(UUID id, LocalDate due) {
        jdbc.sql("UPDATE contribution SET first_due = coalesce(first_due, due), due = ? WHERE id = ?")
                .params(due, id)
                .update();
    }

    void withdraw(UUID id, Instant now) {
        jdbc.sql("UPDATE contribution SET withdrawn_at = ? WHERE id = ?")
                .params(Timestamp.from(now), id)
                .update();
    }

    private static List<@Nullable Object> columnValues(PledgeTerms it) {
        InKindMeasure inKindMeasure = it.measure();
        List<@Nullable Object> facts = new ArrayList<>();
        facts.add(it.organisation());
        facts.add(it.source().name());
        facts.add(name(it.inKind()));
        facts.add(inKindMeasure == null ? null : inKindMeasure.quantity());
        facts.add(inKindMeasure == null ? null : inKindMeasure.unit());
        facts.add(inKindMeasure == null ? null : inKindMeasure.valuation().name());
        facts.add(it.amount());
        facts.add(it.currency());
        facts.add(it.signed());
        facts.add(it.due());
        facts.add(it.from());
        facts.add(it.until());
        facts.add(it.purpose());
        facts.add(it.evidence().toArray(String[]::new));
        facts.add(it.decisionDue());
        return facts;
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }
}
