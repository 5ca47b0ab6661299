package org.hito.platform.download;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a controller method whose downloads are rate-limited per person and hour. All methods with the same allowance share
 * one limit.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface ExpensiveExport {

    Allowance value() default Allowance.EXPORTS;

    enum Allowance {
        EXPORTS,
        /** Larger, because one refresh of a report may download every live table several times. */
        LIVE_TABLES
    }
}
