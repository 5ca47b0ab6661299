package org.hito.finance.contribution;

import static java.util.stream.Collectors.toMap;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.finance.FinanceAuditEvents;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the operating budget that each initiative needs. Only the latest is stored here; earlier ones remain in the
 * forms that were submitted to the council.
 */
@Component
public class ResourcePlans {

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final Clock clock;
    private final CommunityCalendar calendar;

    ResourcePlans(JdbcClient jdbc, AuditLog auditLog, Clock clock, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.clock = clock;
        this.calendar = calendar;
    }

    public Optional<ResourcePlan> of(UUID initiative) {
        return Optional.ofNullable(ofAll(List.of(initiative)).get(initiative));
    }

    /** By initiative. An initiative without a plan is left out. */
    public Map<UUID, ResourcePlan> ofAll(Collection<UUID> initiatives) {
        Rows<ResourcePlan> plan = Rows.of(ResourcePlan.class);
        return jdbc
                .sql(
                        "SELECT *, extract(year FROM told_at AT TIME ZONE ?)::int AS first_year FROM resource_plan WHERE initiative = ANY (?)")
                .param(calendar.zone().getId())
                .param(initiatives.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject("initiative", UUID.class), plan.mapRow(row, n)))
                .list()
                .stream()
                .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Saving the same plan again changes nothing. */
    void save(UUID initiative, ResourcePlan plan) {
        Instant now = clock.instant();
        int changedRows = jdbc.sql("""
                        INSERT INTO resource_plan (initiative, yearly_budget, currency, years, told_at) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (initiative) DO UPDATE SET yearly_budget = excluded.yearly_budget, currency = excluded.currency,
                          years = excluded.years, told_at = excluded.told_at
                        WHERE (resource_plan.yearly_budget, resource_plan.currency, resource_plan.years)
                          <> (excluded.yearly_budget, excluded.currency, excluded.years)
                        """)
                .params(initiative, plan.yearlyBudget(), plan.currency(), plan.years(), Timestamp.from(now))
                .update();
        if (changedRows > 0) {
            auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), FinanceAuditEvents.RESOURCES_NEEDED)
                    .with("amount", plan.yearlyBudget())
                    .with("currency", plan.currency())
                    .with("years", plan.years())
                    .with("toldAt", now.toString()));
        }
    }
}
