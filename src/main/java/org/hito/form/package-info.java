/**
 * Reads Camunda forms, validates submitted data against them and prepares them for display. It uses no web, database or
 * engine code.
 */
@ApplicationModule(allowedDependencies = {"platform"})
@NullMarked
package org.hito.form;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
