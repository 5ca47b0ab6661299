package org.hito.command;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Names the GET route that sends the ETag for a PUT, if it is not the PUT's own path, or for a POST that checks it. */
@Documented
@java.lang.annotation.Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface ETagSource {

    /** A path such as {@code /api/bodies/{id}}. Commands that share a source must return the same state. */
    String value();
}
