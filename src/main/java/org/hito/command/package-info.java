/**
 * Commands: everything that a user or a program can change is one class with a permission and an effect. This module
 * derives the page route, the API route, the {@code may} entry and the OpenAPI operation from that class.
 */
@ApplicationModule(allowedDependencies = {"audit", "form", "form :: typed", "platform"})
@NullMarked
package org.hito.command;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
