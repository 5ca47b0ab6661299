package org.hito.admin;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.audit.HistoryQuery;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Alerts administrators and auditors on their start page to each use of the command-line command {@code reset-admin} in the
 * last 30 days. The alert cannot be dismissed.
 */
@Component
class AdministratorResetAlerts implements PendingActions {

    private static final Duration SHOWN_FOR = Duration.ofDays(30);
    private static final int LIMIT = 5;

    private final History history;
    private final People people;
    private final DateFormatter dateFormatter;
    private final Clock clock;

    AdministratorResetAlerts(History history, People people, DateFormatter dateFormatter, Clock clock) {
        this.history = history;
        this.people = people;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
    }

    @Override
    public List<PendingAction> mine() {
        PersonView reader = people.current();
        if (!reader.oversees()) {
            return List.of();
        }
        HistoryQuery recent = new HistoryQuery(
                AuditStream.SYSTEM,
                null,
                IdentityAuditEvents.ADMINISTRATOR_RESET,
                clock.instant().minus(SHOWN_FOR),
                null,
                true);
        return history.page(recent, null, LIMIT).items().stream()
                .map(this::line)
                .toList();
    }

    private PendingAction line(HistoryEntry entry) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        return new PendingAction(
                "identity.reset.awaited",
                Map.of("name", String.valueOf(data.getOrDefault("name", "")), "at", dateFormatter.moment(entry.at())),
                "/people/" + data.getOrDefault("person", ""));
    }
}
