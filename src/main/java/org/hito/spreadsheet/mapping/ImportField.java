package org.hito.spreadsheet.mapping;

/**
 * A field that a spreadsheet column can be mapped to.
 *
 * @param key without commas
 * @param repeatable whether several columns may hold it; they then share one decimal sign and one date order
 */
public record ImportField(String key, Message label, Type type, boolean required, boolean repeatable) {

    public enum Type {
        TEXT,
        NUMBER,
        DATE
    }

    public static ImportField of(String key, Message label, Type type) {
        return new ImportField(key, label, type, false, false);
    }

    public static ImportField of(Enum<?> constant, Type type) {
        return of(constant.name(), Message.of(constant), type);
    }

    public ImportField asRequired() {
        return new ImportField(key, label, type, true, repeatable);
    }

    public ImportField asRepeatable() {
        return new ImportField(key, label, type, required, true);
    }
}
