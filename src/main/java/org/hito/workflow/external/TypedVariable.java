package org.hito.workflow.external;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.hito.platform.problem.BadInput;
import org.hito.workflow.validation.CustomVariables;
import org.jspecify.annotations.Nullable;

/**
 * A process variable in the JSON format of Camunda's REST API, as exchanged with external task workers. If its type is
 * missing, the JSON value determines it.
 */
record TypedVariable(
        @Nullable String type,
        @Nullable Object value,
        @Nullable Map<String, Object> valueInfo) {

    static final DateTimeFormatter DATE_FORMAT = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSZ", Locale.ROOT);

    static TypedVariable of(@Nullable Object value, ZoneId zone) {
        if (value instanceof LocalDate day) {
            return new TypedVariable("Date", DATE_FORMAT.format(day.atStartOfDay(zone)), Map.of());
        }
        return new TypedVariable(value == null ? "Null" : value.getClass().getSimpleName(), value, Map.of());
    }

    boolean holdsJavaObject() {
        return valueInfo != null
                && "application/x-java-serialized-object".equals(valueInfo.get("serializationDataFormat"));
    }

    /** The value as conditions read it: a Boolean, a Long, a Double, a String or null. A date becomes its day in the zone. */
    @Nullable
    Object read(String name, ZoneId zone) {
        if (value == null) {
            return null;
        }
        String text = value.toString();
        try {
            Object read = switch (Objects.toString(type, value.getClass().getSimpleName())
                    .toLowerCase(Locale.ROOT)) {
                case "boolean" -> text.matches("true|false") ? Boolean.valueOf(text) : null;
                case "short", "integer", "long" -> Long.valueOf(text);
                case "double", "bigdecimal" -> CustomVariables.number(BigDecimal.valueOf(Double.parseDouble(text)));
                case "date" ->
                    LocalDate.ofInstant(DATE_FORMAT.parse(text, Instant::from), zone)
                            .toString();
                case "string" -> value instanceof Map || value instanceof List ? null : text;
                default -> null;
            };
            if (read == null || text.length() > WorkerLimits.MAX_TEXT || text.contains("\0")) {
                throw invalid(name);
            }
            return read;
        } catch (NumberFormatException | DateTimeException unreadable) {
            throw invalid(name);
        }
    }

    private static BadInput invalid(String name) {
        return new BadInput("problem.worker.value", name, WorkerLimits.MAX_TEXT);
    }
}
