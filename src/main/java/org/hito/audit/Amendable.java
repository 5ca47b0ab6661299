package org.hito.audit;

/**
 * Describes a type of record that is corrected in place and annulled by deleting its row. The audit entry of such an
 * amendment names the record, and has each changed value with {@code before} and {@code after}. The tamper check applies it
 * to the record's earlier entries.
 *
 * @param name the type's permanent name in the API
 * @param table has the column {@code id}
 * @param corrected the audit event of a correction
 * @param annulled the audit event of an annulment
 */
public record Amendable(String name, String table, String corrected, String annulled) {

    /** The field with the id of the record. */
    public static final String RECORD = "amendedRecord";

    /** The field with the person who entered the record. The entry's own actor is the one who amended it. */
    public static final String ENTERED_BY = "enteredBy";

    /** For records that are never corrected in this way. The annulment event is also used as the correction event. */
    public static Amendable annulledOnly(String name, String table, String annulled) {
        return new Amendable(name, table, annulled, annulled);
    }

    /** The key under which an amendment logs a field of a comparison. */
    public static String key(String field) {
        return field.equals(Comparison.AUTHOR) ? ENTERED_BY : field;
    }
}
