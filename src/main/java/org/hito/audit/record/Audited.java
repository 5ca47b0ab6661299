package org.hito.audit.record;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component of a Java record whose value is written to the audit log, and later compared with its database
 * column to detect tampering; see {@link RecordType#audited(Class)}. On the component {@code id}, it has the effect of
 * {@link RecordType#identifiedBy}.
 */
@Documented
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Audited {

    /** The permanent name of the field. Its label is {@code entry.data.<name>}, or {@code entry.technical.<name>} for an id. */
    String value();

    Content as() default Content.VALUE;

    /** What the column holds. */
    enum Content {
        VALUE,
        /** The id of an organisation, which follows a merge. */
        ORGANISATION,
        /** A list of the ids of documents. */
        FILES
    }
}
