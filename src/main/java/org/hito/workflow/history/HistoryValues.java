package org.hito.workflow.history;

import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.impl.history.event.HistoricActivityInstanceEventEntity;
import org.camunda.bpm.engine.impl.history.event.HistoricProcessInstanceEventEntity;
import org.camunda.bpm.engine.impl.history.event.HistoryEvent;
import org.camunda.bpm.engine.impl.history.event.HistoryEventTypes;
import org.hito.audit.AuditLog.EngineRow;
import org.jspecify.annotations.Nullable;

/**
 * Converts Camunda's history events to the field values that the audit log records, so that tampering with the history
 * can be detected. It covers every column that diagrams, step durations and files for auditors read. The field names
 * are stored in the audit log, so they never change. An empty string represents null.
 */
public final class HistoryValues {

    /** Row id of the process instance itself; a step has the UUID of its activity instance. */
    static final String INSTANCE = "instance";

    static final String ROOT = "root";
    static final String MODEL = "model";
    static final String DEFINITION = "definition";
    static final String BUSINESS_KEY = "businessKey";
    static final String CALLER = "caller";
    static final String ELEMENT = "element";
    static final String TYPE = "type";
    static final String CALLS = "calls";
    static final String ORDER = "order";
    static final String STARTED = "started";
    static final String ENDED = "ended";
    static final String STATE = "state";

    /** Orders the migrations of an instance. It has no column, and is not compared. */
    static final String VERSION = "version";

    static final List<String> FIELDS =
            List.of(STARTED, ENDED, STATE, ELEMENT, TYPE, ORDER, CALLS, MODEL, DEFINITION, BUSINESS_KEY, CALLER, ROOT);

    private static final int UUID_LENGTH = 36;

    /** {@code ActivityInstanceState.CANCELED}, the only state of a step that readers distinguish from the others. */
    private static final int CANCELLED = 2;

    private HistoryValues() {}

    /** What the engine writes for this event; empty if it changes nothing that is compared. */
    public static Optional<EngineRow> of(HistoryEvent event) {
        if (event instanceof HistoricActivityInstanceEventEntity step) {
            return step(step);
        }
        return event instanceof HistoricProcessInstanceEventEntity instance ? instance(instance) : Optional.empty();
    }

    /** The new definition of a migrated instance. The engine reports a migration like any other update, such as a suspension. */
    public static EngineRow migrated(String root, String process, String definition, int version) {
        return new EngineRow(
                root,
                process,
                INSTANCE,
                Map.of(DEFINITION, definition, VERSION, String.format(Locale.ROOT, "%09d", version)));
    }

    /** Only a start event sets the start time: later events may have read it from the table that is being checked. */
    private static Optional<EngineRow> step(HistoricActivityInstanceEventEntity event) {
        Map<String, String> values = new HashMap<>();
        if (event.isEventOfType(HistoryEventTypes.ACTIVITY_INSTANCE_START)) {
            values.put(STARTED, time(event.getStartTime()));
            values.put(ORDER, String.valueOf(event.getSequenceCounter()));
        }
        if (event.getCalledProcessInstanceId() != null) {
            values.put(CALLS, event.getCalledProcessInstanceId());
        }
        if (event.getEndTime() != null) {
            values.put(ENDED, time(event.getEndTime()));
            values.put(STATE, stepState(event.getActivityInstanceState()));
        }
        if (values.isEmpty()) {
            return Optional.empty();
        }
        values.put(MODEL, text(event.getProcessDefinitionKey()));
        values.put(ELEMENT, text(event.getActivityId()));
        values.put(TYPE, text(event.getActivityType()));
        return Optional.of(row(event, stepId(event.getId()), values));
    }

    /** Suspending and resuming are left out: an instance that has not ended may be in either state. */
    private static Optional<EngineRow> instance(HistoricProcessInstanceEventEntity event) {
        Map<String, String> values = new HashMap<>();
        if (event.isEventOfType(HistoryEventTypes.PROCESS_INSTANCE_START)) {
            values.put(STARTED, time(event.getStartTime()));
        }
        if (event.getEndTime() != null) {
            values.put(ENDED, time(event.getEndTime()));
            values.put(STATE, instanceState(event.getState()));
        }
        if (values.isEmpty()) {
            return Optional.empty();
        }
        values.put(MODEL, text(event.getProcessDefinitionKey()));
        values.put(DEFINITION, text(event.getProcessDefinitionId()));
        values.put(BUSINESS_KEY, text(event.getBusinessKey()));
        values.put(CALLER, text(event.getSuperProcessInstanceId()));
        return Optional.of(row(event, INSTANCE, values));
    }

    private static EngineRow row(HistoryEvent event, String id, Map<String, String> values) {
        String process = event.getProcessInstanceId();
        return new EngineRow(
                Objects.requireNonNullElse(event.getRootProcessInstanceId(), process), process, id, values);
    }

    /** The engine prefixes the UUID with the element; archived steps keep the UUID alone. */
    static String stepId(String id) {
        return id.substring(Math.max(0, id.length() - UUID_LENGTH));
    }

    static String stepState(int state) {
        return state == CANCELLED ? "CANCELLED" : "COMPLETED";
    }

    static String instanceState(@Nullable String state) {
        return switch (text(state)) {
            case "ACTIVE", "SUSPENDED" -> "";
            case "COMPLETED" -> "COMPLETED";
            default -> "CANCELLED";
        };
    }

    static String time(@Nullable Date time) {
        return time == null ? "" : time.toInstant().toString();
    }

    static String text(@Nullable String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
