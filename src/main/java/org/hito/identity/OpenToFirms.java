package org.hito.identity;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the endpoints that people of firms reach, which show only their own firm and the directory
 * ({@link PersonView#organisation()}). For them nothing else exists, whatever a new endpoint forgets to ask.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface OpenToFirms {}
