package org.hito.audit.record;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.platform.sql.RecordField;

/**
 * Adds the {@link Audited} components of a Java record to a {@code RecordType}, as the fields to write to the audit
 * log.
 */
final class AuditedComponents {

    private AuditedComponents() {}

    static <T> RecordType<T> addTo(RecordType<T> type, Class<? extends Record> record) {
        RecordType<T> declared = type;
        for (RecordField field : RecordField.of(record)) {
            Audited audited = field.annotation(Audited.class).orElse(null);
            if (audited != null) {
                declared = add(declared, field, audited);
            }
        }
        return declared;
    }

    @SuppressWarnings("unchecked")
    private static <T> RecordType<T> add(RecordType<T> type, RecordField field, Audited audited) {
        String name = audited.value();
        if (field.name().equals("id")) {
            return type.identifiedBy(name, it -> (UUID) Objects.requireNonNull(field.value(it)));
        }
        return switch (audited.as()) {
            case VALUE -> type.audited(name, field.column(), field::value);
            case ORGANISATION -> type.auditedOrganisation(name, field.column(), it -> (UUID) field.value(it));
            case FILES ->
                type.auditedFiles(name, field.column(), it -> (List<String>) Objects.requireNonNull(field.value(it)));
        };
    }
}
