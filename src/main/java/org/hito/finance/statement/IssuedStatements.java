package org.hito.finance.statement;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.annulment.Annulments;
import org.hito.audit.AuditLog;
import org.hito.finance.FinanceAuditEvents;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.database.StoredBytes;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the financial statements issued to funders. Auditors may read one, as may users who are in the team of every
 * initiative that it covers.
 */
@Component
public class IssuedStatements {

    /** The computed part of a statement that is about to be issued. */
    public record Draft(
            int number,
            UUID funder,
            StatementScope scope,
            List<UUID> initiatives,
            List<StatementAccount> accounts,
            List<StatementDifference> differences) {}

    static final String NOT_ANNULLED = Annulments.notAnnulled(IssuedStatement.TYPE, "it.id");

    private static final String NOT_FOUND = "problem.statement-not-found";
    private static final Rows<IssuedStatement> ROW = Rows.of(IssuedStatement.class);

    private static final String READABLE = """
            SELECT id, number, organisation, first_day, last_day, initiatives, chosen,
              pdf_sha256, xlsx_sha256, json_sha256, person, at, NOT (%s) AS annulled
            FROM finance_statement it
            WHERE NOT EXISTS (SELECT 1 FROM initiative_view i WHERE i.id = ANY (it.initiatives) AND (%s) IS NOT TRUE)
            """.formatted(NOT_ANNULLED, InitiativeAccess.READABLE);

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final InitiativeAccess access;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    IssuedStatements(
            JdbcClient jdbc,
            JsonMapper json,
            InitiativeAccess access,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock) {
        this.jdbc = jdbc;
        this.json = json;
        this.access = access;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** The funder's statements that the current user may read, newest first. */
    public PageOf<IssuedStatement> page(UUID funder, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        List<IssuedStatement> rows = access.bindWithoutSeats(jdbc.sql(
                        READABLE + "AND organisation = :funder AND number < :before ORDER BY number DESC LIMIT :rows"))
                .param("funder", funder)
                .param("before", cursor == null ? Long.MAX_VALUE : cursor.number(0))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.number()));
    }

    /** Also finds an annulled statement. */
    public IssuedStatement readable(UUID id) {
        return access.bindWithoutSeats(jdbc.sql(READABLE + "AND id = :id"))
                .param("id", id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** The same, for a path that also names the funder. */
    public IssuedStatement readable(UUID funder, String id) {
        IssuedStatement found = readable(Ids.of(id, NOT_FOUND));
        if (!found.organisation().equals(funder)) {
            throw new NotFound(NOT_FOUND);
        }
        return found;
    }

    public StoredBytes file(IssuedStatement statement, StatementFormat format) {
        return jdbc.sql("SELECT id FROM finance_statement_file WHERE statement = ? AND format = ?")
                .params(statement.id(), format.name())
                .query(UUID.class)
                .optional()
                .map(id -> StoredBytes.of(jdbc, "finance_statement_file", id))
                .orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    /** Lets one transaction at a time issue, annul or compare statements. The lock lasts until the transaction ends. */
    public void lock() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('finance.statement'))").query(row -> {});
    }

    /** The caller holds the {@link #lock}. */
    public int nextNumber() {
        return jdbc.sql("SELECT coalesce(max(number), 0) + 1 FROM finance_statement")
                .query(Integer.class)
                .single();
    }

    /** Stores a statement with a file in each format, and writes its audit entry. */
    @Transactional(propagation = Propagation.MANDATORY)
    public IssuedStatement add(Draft draft, Map<StatementFormat, byte[]> files) {
        Function<StatementFormat, String> hash =
                format -> DigestUtils.sha256Hex(Objects.requireNonNull(files.get(format)));
        IssuedStatement issued = new IssuedStatement(
                UUID.randomUUID(),
                draft.number(),
                draft.funder(),
                draft.scope().from(),
                Objects.requireNonNull(draft.scope().to()),
                draft.initiatives(),
                draft.scope().chosen(),
                hash.apply(StatementFormat.PDF),
                hash.apply(StatementFormat.XLSX),
                hash.apply(StatementFormat.JSON),
                currentUser.person(),
                clock.instant(),
                false);
        String figures = json.writeValueAsString(
                List.copyOf(StatementFigure.of(draft.accounts()).values()));
        String reported = json.writeValueAsString(draft.differences());
        insert(issued, figures, reported);
        files.forEach((format, content) -> jdbc.sql(
                        "INSERT INTO finance_statement_file (id, statement, format, content) VALUES (?, ?, ?, ?)")
                .params(UUID.randomUUID(), issued.id(), format.name(), content)
                .update());
        auditLog.record(StatementRecords.TYPE
                .entry(FinanceAuditEvents.STATEMENT_ISSUED, issued)
                .with(StatementRecords.FIGURES_HASH, DigestUtils.sha256Hex(figures + reported)));
        return issued;
    }

    private void insert(IssuedStatement it, String figures, String reported) {
        jdbc.sql("""
                        INSERT INTO finance_statement (id, number, organisation, first_day, last_day, initiatives,
                          chosen, figures, reported, pdf_sha256, xlsx_sha256, json_sha256, person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(it.id(), it.number(), it.organisation())
                .param(it.firstDay())
                .param(it.lastDay())
                .param(it.initiatives().toArray(UUID[]::new))
                .param(it.chosen().toArray(UUID[]::new))
                .params(figures, reported, it.pdfSha256(), it.xlsxSha256(), it.jsonSha256())
                .params(it.person(), Timestamp.from(it.at()))
                .update();
    }
}
