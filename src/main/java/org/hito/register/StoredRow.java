package org.hito.register;

import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A database row of a {@link Register} (a declared record type), with the paths of its pages.
 *
 * @param owner the initiative, or null if the record belongs to none
 * @param page the page that shows it
 * @param list the page that lists it
 * @param columns its values by column name; empty if it is annulled
 */
public record StoredRow(UUID id, @Nullable UUID owner, String title, String page, String list, ObjectNode columns) {

    /** For a register whose records always belong to an initiative. */
    public UUID initiative() {
        return Objects.requireNonNull(owner);
    }

    /** The id in a column that is never null. */
    public UUID id(String column) {
        return UUID.fromString(text(column));
    }

    /** Empty if the column is null. */
    public String text(String column) {
        return columns.path(column).asString("");
    }

    boolean annulled() {
        return columns.isEmpty();
    }

    AuditStream stream() {
        return AuditStream.initiativeOrSystem(owner);
    }
}
