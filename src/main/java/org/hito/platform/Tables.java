package org.hito.platform;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the tables and views that a module owns, on its {@code package-info}. Only the owner writes to a table. Other modules
 * call its API or read a view that it publishes: a view named {@code <table>_view}, or one listed in {@link #published}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PACKAGE)
public @interface Tables {

    /** Table names. A trailing {@code *} matches any suffix, so a new table with the module's prefix needs no entry. An exact name takes precedence. */
    String[] owned();

    /** Tables and views that other modules may read although their name does not end in {@code _view}. */
    String[] published() default {};
}
