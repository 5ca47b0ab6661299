package org.hito.audit.record;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;

/**
 * A column of a {@link LiveTable}.
 *
 * @param sql the expression to select, or null if the value is computed
 * @param value may return a {@link MessageSourceResolvable}, which is translated for the reader
 */
public record LiveColumn(
        String name,
        Type type,
        MessageSourceResolvable description,
        @Nullable String sql,
        Function<Row, ? extends @Nullable Object> value) {

    public enum Type {
        TEXT,
        INTEGER,
        DECIMAL,
        BOOLEAN,
        DATE,
        DATETIME
    }

    /** Loads what SQL cannot select, by the ids of a batch of rows. It runs once for all columns that share it. */
    @FunctionalInterface
    public interface Lookup<R> {

        Map<String, R> load(List<String> ids);

        static <R> Lookup<R> byUuid(Function<List<UUID>, Map<UUID, R>> load) {
            return ids -> load.apply(ids.stream().map(UUID::fromString).toList()).entrySet().stream()
                    .collect(Collectors.toMap(it -> it.getKey().toString(), Map.Entry::getValue));
        }
    }

    /** The row whose values are being computed. */
    public interface Row {

        /** The value of a selected column, or of a computed column further left. */
        @Nullable
        Object get(String column);

        <R> Optional<R> find(Lookup<R> lookup);
    }
}
