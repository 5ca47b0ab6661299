package org.hito.finance.receivable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL queries for charges: the deliveries that have a price, with the amount paid and the current status. */
@Component
class ChargeTable {

    private static final Rows<Charge> ROW = Rows.of(Charge.class);
    private static final Rows<ServiceIncome> SUM = Rows.of(ServiceIncome.class);

    private static final String STATUS =
            "CASE WHEN c.paid >= c.amount THEN 'PAID' WHEN c.written_off THEN 'WRITTEN_OFF' WHEN c.pay_by < :today THEN 'OVERDUE' ELSE 'DUE' END";

    private static final String CHARGES = """
            (SELECT c.*, %s AS status
             FROM (SELECT d.*, i.name AS initiative_name, o.name AS firm, p.paid FROM finance_charge d
                   CROSS JOIN LATERAL (SELECT coalesce(sum(amount), 0) AS paid FROM finance_payment WHERE delivery = d.id) p
                   JOIN initiative_view i ON i.id = d.initiative JOIN organisation_view o ON o.id = d.organisation) c) charge
            """.formatted(STATUS);

    /**
     * The same columns without the names of the firm and the initiative. PostgreSQL cannot estimate the rows per status, so
     * {@code OFFSET} forces it to join all rows before filtering.
     */
    private static final String BRIEF = """
            (SELECT c.*, %s AS status
             FROM (SELECT d.*, coalesce(p.paid, 0) AS paid FROM finance_charge d
               LEFT JOIN (SELECT delivery, sum(amount) AS paid FROM finance_payment GROUP BY delivery) p ON p.delivery = d.id
               WHERE true%s OFFSET 0) c) charge
            """;

    /** Checks access once per initiative, not per charge. */
    private static final String SEEN =
            "%s AND d.initiative IN (%s OFFSET 0)".formatted(InitiativeAccess.SEES_ANY, InitiativeAccess.ALL_SEEN);

    /**
     * The search criteria.
     *
     * @param initiative null for all
     * @param seen whether to include only initiatives whose charges the current user may read
     * @param firm null for all
     * @param statuses empty for all
     */
    record Filter(
            @Nullable UUID initiative,
            boolean seen,
            @Nullable UUID firm,
            Set<ChargeStatus> statuses) {}

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final CommunityCalendar calendar;
    private final ChargedServices chargedServices;

    ChargeTable(JdbcClient jdbc, InitiativeAccess access, CommunityCalendar calendar, ChargedServices chargedServices) {
        this.jdbc = jdbc;
        this.access = access;
        this.calendar = calendar;
        this.chargedServices = chargedServices;
    }

    Optional<Charge> find(UUID delivery) {
        return RequestCache.read(
                new One(delivery),
                () -> statement("SELECT * FROM " + CHARGES + " WHERE id = :id")
                        .param("id", delivery)
                        .query(ROW)
                        .optional());
    }

    private record One(UUID delivery) {}

    Map<UUID, String> services(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, service_name FROM finance_charge WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns all charges of a firm by due date, the paid ones last. */
    List<Charge> ofFirm(UUID organisation) {
        return statement(
                        "SELECT * FROM " + CHARGES + " WHERE organisation = :firm ORDER BY status = 'PAID', pay_by, id")
                .param("firm", organisation)
                .query(ROW)
                .list();
    }

    /** Locks the charge, so that its payments are recorded one at a time. */
    Optional<Charge> locked(UUID delivery) {
        chargedServices.lock(delivery);
        return find(delivery);
    }

    /** The earliest due date comes first. Names are looked up only for the rows of a page. */
    SqlSource<Charge> source(Filter filter) {
        String select = """
                SELECT charge.*, (SELECT name FROM initiative_view i WHERE i.id = charge.initiative) AS initiative_name,
                  (SELECT name FROM organisation_view o WHERE o.id = charge.organisation) AS firm
                FROM %s
                """.formatted(brief(filter));
        return SqlSource.of(jdbc, select, ROW)
                .bind(it -> bind(it.param("today", calendar.today()), filter))
                .alwaysExact()
                .ascending(SortKey.date("pay_by"));
    }

    /** Returns the totals by currency. */
    List<ServiceIncome> sums(Filter filter) {
        return filtered(
                        "SELECT currency, sum(CASE status WHEN 'WRITTEN_OFF' THEN paid ELSE amount END) AS charged, sum(paid) AS paid,"
                                + " coalesce(sum(amount - paid) FILTER (WHERE status = 'OVERDUE'), 0) AS overdue FROM "
                                + brief(filter) + " GROUP BY currency ORDER BY currency",
                        filter)
                .query(SUM)
                .list();
    }

    /** The SQL for the status of the charge with this alias. */
    static String status(String alias) {
        return STATUS.replace("c.", alias + ".");
    }

    private static String brief(Filter filter) {
        String which = " AND "
                + (filter.initiative() == null ? Exclusion.reported("d.initiative") : "d.initiative = :initiative")
                + (filter.firm() == null ? "" : " AND d.organisation = :firm")
                + (filter.seen() ? " AND " + SEEN : "");
        return BRIEF.formatted(STATUS, which)
                + (filter.statuses().isEmpty() ? " WHERE true" : " WHERE status = ANY (:statuses)");
    }

    private JdbcClient.StatementSpec filtered(String sql, Filter filter) {
        return bind(statement(sql), filter);
    }

    private JdbcClient.StatementSpec bind(JdbcClient.StatementSpec statement, Filter filter) {
        return (filter.seen() ? access.bindWithoutSeats(statement) : statement)
                .param("initiative", filter.initiative())
                .param("firm", filter.firm())
                .param("statuses", names(filter.statuses().stream()));
    }

    private static String[] names(Stream<? extends Enum<?>> constants) {
        return constants.map(Enum::name).toArray(String[]::new);
    }

    private JdbcClient.StatementSpec statement(String sql) {
        return jdbc.sql(sql).param("today", calendar.today());
    }
}
