package org.hito.platform;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a response record to which no {@link ApiWarning}s are added. An earlier API version described it as a map with one
 * value type, so clients generated from that version could not read a list of warnings in it. Their codes are sent in
 * {@link ApiWarning#HEADER} instead.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface WithoutWarnings {}
