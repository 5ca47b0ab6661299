package org.hito.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a command, a task's form handler or a controller method that cannot be undone. The web pages explain its effect
 * and ask for confirmation first; the REST API does not.
 */
@Documented
@Inherited
@java.lang.annotation.Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Irreversible {

    /** The message key of the action's name. The same key followed by {@code .effect} explains what will happen. */
    String value();

    /** The choice that has an irreversible option. Empty if the action is irreversible with any input. */
    String field() default "";

    /** The irreversible option of {@link #field}. */
    String option() default "";
}
