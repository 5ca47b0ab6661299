package org.hito.register;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record component as a column of the list page and export that a {@link Register} generates. Its type decides the
 * rest: texts are searched, enum constants and the first date get a filter, and money is summed. {@link Register#column}
 * customises a column further.
 */
@Documented
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Listed {

    /** The column's permanent name. Its heading in the export is {@code export.column.<name>}. */
    String value();

    /** Whether this text names the record in lists, on its page and in the audit log. */
    boolean title() default false;

    /** Makes a number an amount in this currency. */
    String currency() default "";
}
