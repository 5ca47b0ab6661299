package org.hito.firms.need;

import java.util.List;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.hito.register.StoredRow;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Remembers which firms' needs were copied from a form of the initiative's setup and later annulled or corrected, so
 * that saving that form again does not restore them.
 */
@Component
class DismissedNeeds {

    /** A need as the form named it. Its firm is the one that survives any merge. */
    record Dismissed(
            UUID id,
            @Nullable UUID firm,
            String what,
            @Nullable NeedArea area) {}

    private final JdbcClient jdbc;

    DismissedNeeds(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Receives a need as it was. If its form no longer describes it, the two are separated. */
    void changed(StoredRow before) {
        if (before.text("form").isEmpty()) {
            return;
        }
        jdbc.sql("""
                        WITH dismissed AS (
                          INSERT INTO business_need_dismissal (id, initiative, form, organisation, what, area)
                          SELECT was.id, was.initiative, was.form, was.organisation, was.what, was.area
                          FROM jsonb_populate_record(NULL::business_need, ?::jsonb) was
                          WHERE NOT EXISTS (SELECT 1 FROM business_need n WHERE n.id = was.id
                            AND (n.organisation, n.what, n.area) IS NOT DISTINCT FROM (was.organisation, was.what, was.area))
                          RETURNING id)
                        UPDATE business_need SET form = NULL WHERE id IN (SELECT id FROM dismissed)
                        """).param(before.columns().toString()).update();
    }

    List<Dismissed> of(UUID initiative, String form) {
        return jdbc.sql("""
                        SELECT d.id, coalesce(o.merged_into, o.id) AS firm, d.what, d.area
                        FROM business_need_dismissal d LEFT JOIN organisation_view o ON o.id = d.organisation
                        WHERE d.initiative = ? AND d.form = ?
                        """)
                .params(initiative, form)
                .query(Rows.of(Dismissed.class))
                .list();
    }

    void forget(Dismissed need) {
        jdbc.sql("DELETE FROM business_need_dismissal WHERE id = ?")
                .param(need.id())
                .update();
    }
}
