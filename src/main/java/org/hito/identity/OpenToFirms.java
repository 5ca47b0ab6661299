package org.hito.identity;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the endpoints that firm users can reach, which show only their own firm and the directory
 * ({@link PersonView#organisation()}). All other endpoints are closed to them, even if a new one forgets its access check.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface OpenToFirms {}
