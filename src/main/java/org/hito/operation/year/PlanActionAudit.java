package org.hito.operation.year;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.SharedAuditEvents;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.RecordedBaselines;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Adds the values of annual plan actions to audit entries, and compares the stored actions with those entries to detect
 * tampering. An entry about progress or dates has only the values that it changes, so that it cannot make a forged value
 * look right.
 */
@Component
public class PlanActionAudit {

    public static final String KIND = "plan-action";

    public static final String OWNER = "actionOwner";
    public static final String ID = "planAction";
    public static final String COST = "actionCost";
    public static final String DROPPED_ON = "actionDroppedOn";
    public static final Amendable AMENDABLE = new Amendable(
            "action", "operation_action", SharedAuditEvents.ACTION_CORRECTED, OperationAuditEvents.ACTION_ANNULLED);
    private static final Set<String> EVENTS = Set.of(
            SharedAuditEvents.ACTION_PLANNED,
            SharedAuditEvents.ACTION_REMOVED,
            SharedAuditEvents.ACTION_REPORTED,
            SharedAuditEvents.ACTION_CARRIED_OVER,
            OperationAuditEvents.ACTION_DROPPED,
            OperationAuditEvents.ACTION_RELEASED,
            OperationAuditEvents.ACTION_HANDED_OVER,
            OperationAuditEvents.ACTION_ADDED,
            SharedAuditEvents.ACTION_MOVED,
            OperationAuditEvents.ACTION_TOLD,
            OperationAuditEvents.ACTION_TOLD_BY_OWNER);

    /** @param column an SQL expression on the columns of the action */
    private record Field(String name, String column, Function<YearAction, @Nullable Object> value) {}

    private static final List<Field> FIELDS = List.of(
            new Field("actionName", "name", YearAction::name),
            new Field("actionAxis", "axis", it -> it.axis().name()),
            new Field("actionDeliverable", "deliverable", YearAction::deliverable),
            new Field(OWNER, "owner", YearAction::owner),
            new Field("actionStart", "starts_on", it -> it.start().toString()),
            new Field("actionEnd", "ends_on", it -> it.end().toString()),
            new Field("actionWaits", "waits", YearAction::waits),
            new Field(
                    "actionWaitsFor",
                    "array_to_string(waits_for, ', ')",
                    it -> it.waitsFor().stream().map(UUID::toString).collect(Collectors.joining(", "))),
            new Field(COST, "money", YearAction::money),
            new Field("actionIndicator", "indicator", YearAction::indicator),
            new Field("actionBaseline", "baseline", YearAction::baseline),
            new Field("actionProgress", "progress", YearAction::progress),
            new Field("actionStatus", "status", it -> it.status().name()),
            new Field("actionNote", "note", YearAction::note));

    private static final String YEAR = "actionYear";
    private static final List<String> COMPARED =
            Stream.concat(Stream.of(YEAR), FIELDS.stream().map(Field::name)).toList();
    private static final String QUERY = """
            SELECT y.initiative, a.id AS "planAction", y.number AS "actionYear", a.dropped_on AS "actionDroppedOn", %s
            FROM operation_action a JOIN (SELECT id, initiative, year AS number FROM operation_year) y ON y.id = a.year
            """.formatted(
            FIELDS.stream().map(it -> it.column() + " AS \"" + it.name() + "\"").collect(Collectors.joining(", ")));

    private final AuditedRows rows;
    private final RecordedBaselines baselines;

    PlanActionAudit(AuditedRows rows, RecordedBaselines baselines) {
        this.rows = rows;
        this.baselines = baselines;
    }

    /** The entry for an action that is added to a plan, with all its values. */
    public static AuditEntry added(OperatingYear operatingYear, String event, YearAction action) {
        AuditEntry entry = entry(operatingYear, event, action).with(YEAR, operatingYear.number());
        for (Field field : FIELDS) {
            entry = entry.with(field.name(), field.value().apply(action));
        }
        return entry;
    }

    /** The entry for a change, with the values that differ. */
    public static AuditEntry changed(OperatingYear operatingYear, String event, YearAction before, YearAction after) {
        AuditEntry entry = entry(operatingYear, event, after);
        for (Field field : FIELDS) {
            Object value = field.value().apply(after);
            if (!Objects.equals(value, field.value().apply(before))) {
                entry = entry.with(field.name(), value);
            }
        }
        return entry;
    }

    /** The entry for a report of an action's progress. */
    public static AuditEntry progressEntry(
            OperatingYear year, String event, YearAction before, YearAction after, @Nullable String note) {
        return changed(year, event, before, after)
                .with("owner", before.owner())
                .with("progress", String.valueOf(after.progress()))
                .with("note", note);
    }

    public static AuditEntry entry(OperatingYear operatingYear, String event, YearAction action) {
        return YearAuditWriter.of(operatingYear, event)
                .with("action", action.name())
                .with(ID, action.id().toString());
    }

    /** Earlier releases logged neither the id of an action nor all changes of its progress. */
    public List<AuditEntry> baseline() {
        return stored().all().stream().map(PlanActionAudit::carriedOver).toList();
    }

    private static AuditEntry carriedOver(Comparison.Row row) {
        Map<String, @Nullable Object> data = new LinkedHashMap<>(row.values());
        data.remove("initiative");
        data.put("action", data.get("actionName"));
        data.put("year", String.valueOf(data.get(YEAR)));
        return new AuditEntry(row.stream(), SharedAuditEvents.ACTION_CARRIED_OVER, data, null, Map.of());
    }

    /** Before the baseline, an action without an entry is no difference. */
    public List<Comparison> comparisons() {
        Comparison actions = new Comparison(
                        KIND,
                        EVENTS,
                        List.of(ID),
                        Stream.concat(COMPARED.stream(), Stream.of(DROPPED_ON)).toList(),
                        Match.LAST,
                        stored(),
                        PlanActionAudit::read)
                .since(COMPARED.toArray(String[]::new));
        return List.of(baselines.names().contains(KIND) ? actions.alwaysEntered() : actions);
    }

    private Comparison.Rows stored() {
        return rows.of("/initiatives/{id}/years", "initiative", QUERY);
    }

    private static @Nullable Object read(String event, @Nullable Object value) {
        return event.equals(SharedAuditEvents.ACTION_REMOVED) ? Comparison.NOTHING : Reading.unlessErased(event, value);
    }
}
