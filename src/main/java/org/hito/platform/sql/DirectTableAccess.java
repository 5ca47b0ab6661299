package org.hito.platform.sql;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hito.platform.Tables;

/** Exempts a class from the rules of {@link Tables}. Use it only for code that works on the database as a whole. */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface DirectTableAccess {

    /** Why neither an API nor a view will do. */
    String value();
}
