package org.hito.results.change;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.platform.Ids;
import org.hito.results.ResultAuditEvents;
import org.hito.results.indicator.Indicator;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Loads the indicator changes that were submitted to the council. They are read from the audit log, so they cannot be
 * altered unnoticed.
 */
@Component
public class IndicatorChanges {

    private static final List<String> ASKED =
            List.of(ResultAuditEvents.INDICATOR_CORRECTION_ASKED, ResultAuditEvents.INDICATOR_ANNULMENT_ASKED);
    private static final String ITEM = "item";
    private static final String CHANGE = "change";

    /** Only the latest request can be open. Few entries follow it, because each is a new decision on an earlier one. */
    private static final int LATEST = 20;

    private final History history;
    private final AuditLog auditLog;
    private final JsonMapper json;

    IndicatorChanges(History history, AuditLog auditLog, JsonMapper json) {
        this.history = history;
        this.auditLog = auditLog;
        this.json = json;
    }

    /** The item of the request on which the council has not decided yet. */
    public Optional<UUID> pending(Indicator indicator) {
        if (indicator.baseline() == null) {
            return Optional.empty();
        }
        ChangeLog log = ChangeLog.ofInitiative(
                indicator.initiative(),
                ResultAuditEvents.INDICATOR_CORRECTION_ASKED,
                ResultAuditEvents.INDICATOR_ANNULMENT_ASKED,
                ResultAuditEvents.INDICATOR_CHANGE_ADOPTED,
                ResultAuditEvents.INDICATOR_CHANGE_REFUSED,
                ResultAuditEvents.INDICATOR_CHANGE_NOT_APPLIED,
                ResultAuditEvents.INDICATOR_CHANGE_RECALLED);
        Set<String> ended = new HashSet<>();
        for (HistoryEntry entry : history.of(log.about(indicator.id()), LATEST)) {
            String item = String.valueOf(Objects.requireNonNull(entry.data()).get(ITEM));
            if (ASKED.contains(entry.event())) {
                return Ids.find(item).filter(it -> !ended.contains(item));
            }
            ended.add(item);
        }
        return Optional.empty();
    }

    Optional<IndicatorChange> ofItem(UUID initiative, UUID item) {
        return ASKED.stream()
                .flatMap(it -> history.find(AuditStream.initiative(initiative), it, ITEM, item.toString()).stream())
                .findFirst()
                .map(it -> json.convertValue(Objects.requireNonNull(it.data()).get(CHANGE), IndicatorChange.class));
    }

    boolean isAdopted(UUID initiative, UUID item) {
        return history.find(
                        AuditStream.initiative(initiative),
                        ResultAuditEvents.INDICATOR_CHANGE_ADOPTED,
                        ITEM,
                        item.toString())
                .isPresent();
    }

    void add(UUID initiative, UUID item, IndicatorChange change) {
        auditLog.record(entry(
                        change.annuls()
                                ? ResultAuditEvents.INDICATOR_ANNULMENT_ASKED
                                : ResultAuditEvents.INDICATOR_CORRECTION_ASKED,
                        initiative,
                        item,
                        change)
                .with("grounds", change.grounds())
                .with(CHANGE, json.readValue(json.writeValueAsString(change), Map.class)));
    }

    static AuditEntry entry(String event, UUID initiative, UUID item, IndicatorChange change) {
        return AuditEntry.of(AuditStream.initiative(initiative), event)
                .with("id", change.id().toString())
                .with("indicator", change.indicatorName())
                .with(ITEM, item.toString());
    }
}
