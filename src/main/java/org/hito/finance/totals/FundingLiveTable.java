package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Declares the live table (a data feed for Excel and Power BI) with the cumulative money totals of each initiative and
 * currency.
 */
@Component
class FundingLiveTable implements RecordDeclaration {

    private static final String SEPARATOR = ":";

    private static final String ROWS = """
            (SELECT initiative, currency FROM contribution_now WHERE withdrawn_at IS NULL
             UNION SELECT initiative, currency FROM resource_plan
             UNION SELECT initiative, currency FROM finance_movement WHERE contribution IS NULL) it
            """;

    private final FundingPeriods periods;
    private final CommunityCalendar calendar;

    FundingLiveTable(FundingPeriods periods, CommunityCalendar calendar) {
        this.periods = periods;
        this.calendar = calendar;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        Lookup<CurrencyTotals> totals = this::totals;
        Lookup<BigDecimal> gaps = this::gaps;
        LiveTable table = LiveTable.of("funding", ROWS, "/initiatives/{it.initiative}/funding")
                .keyedByText("(it.initiative || '" + SEPARATOR + "' || it.currency)")
                .initiative("it.initiative")
                .text("currency", "it.currency")
                .computed("needed", Type.DECIMAL, totals, CurrencyTotals::needed)
                .computed("pledged", Type.DECIMAL, totals, it -> it.operating().promised())
                .computed("received", Type.DECIMAL, totals, it -> it.operating().received())
                .computed("spent", Type.DECIMAL, totals, it -> it.operating().spent())
                .computed("gap", Type.DECIMAL, gaps, it -> it)
                .computed("overdue", Type.DECIMAL, totals, CurrencyTotals::overdue)
                .computed(
                        "projectFunds",
                        Type.DECIMAL,
                        totals,
                        it -> it.projects().promised())
                .computed(
                        "projectSpent",
                        Type.DECIMAL,
                        totals,
                        it -> it.projects().spent())
                .computed("missing", Type.DECIMAL, totals, CurrencyTotals::missing);
        return List.of(RecordType.withoutTable("funding-totals")
                .readableBy(ReadRule.READERS)
                .liveTable(table));
    }

    private static UUID initiative(String key) {
        return UUID.fromString(key.substring(0, key.indexOf(SEPARATOR)));
    }

    private Map<String, BigDecimal> gaps(List<String> keys) {
        Map<UUID, YearGap> gaps = periods.gaps(
                keys.stream().map(FundingLiveTable::initiative).distinct().toList(), calendar.today(), Map.of());
        return keys.stream()
                .distinct()
                .collect(Collectors.toMap(
                        it -> it, it -> YearGap.amountIn(gaps.get(initiative(it)), it.split(SEPARATOR, 2)[1])));
    }

    private Map<String, CurrencyTotals> totals(List<String> keys) {
        Set<UUID> initiatives = keys.stream().map(FundingLiveTable::initiative).collect(Collectors.toSet());
        Map<String, CurrencyTotals> rows = new HashMap<>();
        periods.of(initiatives, null)
                .forEach((id, period) -> period.totals().forEach(it -> rows.put(id + SEPARATOR + it.currency(), it)));
        return rows;
    }
}
