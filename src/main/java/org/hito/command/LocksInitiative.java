package org.hito.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Says which initiative a command changes, so that {@link Commands} locks it before it loads the subject. Put it on the
 * {@link SubjectLoader}, or on a command if the loader also serves commands that change no initiative.
 */
@Documented
@Inherited
@java.lang.annotation.Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface LocksInitiative {

    /** A query for the initiative of the record {@code :id}. Without one, the route's {@code id} is the initiative's. */
    String value() default "";
}
