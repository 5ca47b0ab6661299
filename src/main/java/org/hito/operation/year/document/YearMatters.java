package org.hito.operation.year.document;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Says which of a council's matters are annual plans, and which are annual reports. The caller checks access. */
@Component
public class YearMatters {

    private final JdbcClient jdbc;

    YearMatters(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** By the id of the matter. */
    public Map<UUID, YearDocument.Kind> kinds(UUID initiative) {
        return jdbc
                .sql(
                        "SELECT p.item, p.kind FROM operation_paper p JOIN operation_year y ON y.id = p.year WHERE y.initiative = ? AND p.item IS NOT NULL")
                .param(initiative)
                .query(Rows.of(Matter.class))
                .list()
                .stream()
                .collect(Collectors.toMap(Matter::item, Matter::kind, (one, other) -> one));
    }

    record Matter(UUID item, YearDocument.Kind kind) {}
}
