package org.hito.audit.record;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One kind of record whose texts the search finds. The index only proposes records. Each is then read again for the current
 * user, so a result is never out of date and has no read rule of its own.
 *
 * @param name unique; it is stored in the index
 * @param records selects {@code record}, {@code part}, {@code initiative}, {@code at} and {@code version} for the initiative or
 *     body {@code :owner}. A record is indexed again if its version has changed after a new entry in the owner's audit stream
 * @param candidates SQL on the first three columns as {@code s}. It saves time, and must hold for all that the user may read
 * @param passages all of a record's passages, without a current user
 * @param readable what the current user may read of it; it may also refuse as the record's page does
 */
public record PassageSource(
        String name,
        Kind kind,
        String records,
        Function<SearchScope, String> candidates,
        Function<Ref, Stream<Passage>> passages,
        Function<Ref, Optional<Text>> readable) {

    /** A module's bean that declares sources. */
    public interface Declaration {

        List<PassageSource> passageSources();
    }

    /** In the order of the results. */
    public enum Kind {
        ANSWER("answer"),
        /** A frozen copy of answers. It is shown only where the current ones differ or are hidden. */
        SUBMITTED("answer"),
        MATTER("matter"),
        POINT("minutes-text"),
        FILE("file-text");

        private final String type;

        Kind(String type) {
            this.type = type;
        }

        /** The group of the results; its label is {@code search.type.<type>}. */
        public String type() {
            return type;
        }
    }

    /** @param part the number of a submission or point; 0 for the record itself */
    public record Ref(UUID record, int part, @Nullable UUID initiative) {

        /** For a source whose records all belong to an initiative. */
        public UUID requireInitiative() {
            return Objects.requireNonNull(initiative);
        }
    }

    /** @param subject equal for all versions of one thing, whose equal passages are one result */
    public record Text(Object subject, String title, String path, List<Passage> passages) {}

    /** SQL for a value that changes with any change to these rows. They are given as what follows {@code FROM}. */
    public static String versionOf(String... rows) {
        return Stream.of(rows)
                .map("(SELECT count(*) || ':' || sum(xmin::text::bigint) FROM %s)"::formatted)
                .collect(Collectors.joining(", ", "concat_ws(' ', ", ")"));
    }
}
