package org.hito.statement.funder;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.statement.funder.FunderStatement.Funder;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the funding organisations for which there is a statement of how their contributions were used. */
@Component
public class Funders {

    public record Named(UUID id, String name) {}

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final Organisations organisations;
    private final AsOfReader asOfReader;

    Funders(JdbcClient jdbc, InitiativeAccess access, Organisations organisations, AsOfReader asOfReader) {
        this.jdbc = jdbc;
        this.access = access;
        this.organisations = organisations;
        this.asOfReader = asOfReader;
    }

    /** The funders of the initiatives that the current user works in or audits, by name. */
    public PageOf<Named> page(@Nullable UUID initiative, @Nullable String after) {
        Cursor cursor = Cursor.parse(after, 1);
        List<Named> rows = access.bindWithoutSeats(
                        jdbc.sql(
                                """
                        SELECT o.id, o.name FROM organisation_view o
                        WHERE %s AND EXISTS (
                          SELECT 1 FROM contribution_now c JOIN initiative_view i ON i.id = c.initiative
                          WHERE c.organisation = o.id AND c.withdrawn_at IS NULL AND %s %s) %s
                        ORDER BY o.name_key, o.id LIMIT :rows
                        """.formatted(
                                                InitiativeAccess.SEES_ANY,
                                                InitiativeAccess.SEEN,
                                                initiative == null ? "" : "AND i.id = :initiative",
                                                cursor == null
                                                        ? ""
                                                        : "AND (o.name_key, o.id) > (SELECT name_key, id FROM organisation_view WHERE id = :after)")))
                .param("initiative", initiative)
                .param("after", cursor == null ? null : cursor.id(0))
                .param("rows", PageLimit.DEFAULT + 1)
                .query(Rows.of(Named.class))
                .list();
        return PageOf.cut(rows, PageLimit.DEFAULT, it -> Cursor.of(it.id()));
    }

    /** Whether the current user is in a team or audits, and so may know of an organisation that has given nothing. */
    boolean listedForUser() {
        return access.bindWithoutSeats(jdbc.sql("SELECT " + InitiativeAccess.SEES_ANY))
                .query(Boolean.class)
                .single();
    }

    /** The organisation, or the one that it was merged into. */
    Funder get(UUID id) {
        Organisation found = asOfReader.readExisting(
                "organisation",
                "id",
                id,
                () -> organisations.known(organisations.mergedInto(id).orElse(id)));
        return new Funder(found.id(), found.name(), Objects.toString(found.taxId(), null));
    }
}
