package org.hito.organisation.sheet;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.Sha256;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** What people said of the columns of their files: the next one with the same headings is read the same way. */
@Component
class KnownShapes {

    private final JdbcClient jdbc;
    private final People people;
    private final Clock clock;

    KnownShapes(JdbcClient jdbc, People people, Clock clock) {
        this.jdbc = jdbc;
        this.people = people;
        this.clock = clock;
    }

    Optional<ColumnsTold> of(List<String> header) {
        return jdbc.sql("SELECT columns, kind FROM actor_import_shape WHERE person = ? AND headings = ?")
                .params(people.current().id(), key(header))
                .query((row, n) -> told(row))
                .optional();
    }

    void remember(List<String> header, ColumnsTold told) {
        jdbc.sql(
                        """
                        INSERT INTO actor_import_shape (person, headings, columns, kind, at) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (person, headings) DO UPDATE SET columns = excluded.columns, kind = excluded.kind, at = excluded.at
                        """)
                .param(people.current().id())
                .param(key(header))
                .param(Objects.requireNonNull(told.columns()).stream()
                        .map(it -> it == null ? "" : it.name())
                        .toArray(String[]::new))
                .param(told.kind() == null ? null : told.kind().name())
                .param(Timestamp.from(clock.instant()))
                .update();
    }

    private static ColumnsTold told(ResultSet row) throws SQLException {
        String kind = row.getString("kind");
        List<@Nullable Column> columns = Arrays.stream(
                        (String[]) row.getArray("columns").getArray())
                .<@Nullable Column>map(it -> it.isEmpty() ? null : Column.valueOf(it))
                .toList();
        return new ColumnsTold(columns, kind == null ? null : ActorKind.valueOf(kind));
    }

    /** Case and accents are free, as in headings. */
    private static String key(List<String> header) {
        return Sha256.hex(header.stream().map(SheetWords::key).collect(Collectors.joining("\n")));
    }
}
