package org.hito.dashboard.status;

import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Locale;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.springframework.stereotype.Component;

/** Declares the live table (a data feed for Excel and Power BI) with the status of each initiative. */
@Component
class HealthLiveTable implements RecordDeclaration {

    private final InitiativeHealth health;

    HealthLiveTable(InitiativeHealth health) {
        this.health = health;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(
                RecordType.withoutTable("initiative-health").readableBy(READERS).liveTable(table()));
    }

    private LiveTable table() {
        Lookup<Health> status = Lookup.byUuid(health::of);
        LiveTable table = LiveTable.of("health", "initiative_view it", "/initiatives/{it.id}")
                .initiative("it.id")
                .computed("overall", Type.TEXT, status, Health::overall)
                .labelled("health.level");
        for (Dimension dimension : Dimension.values()) {
            table.computed(dimension.name().toLowerCase(Locale.ROOT), Type.TEXT, status, it -> it.level(dimension))
                    .labelled("health.level");
        }
        return table;
    }
}
