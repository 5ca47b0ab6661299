/**
 * Commands: everything that a user or a program can change is one class with a permission and an effect. This module
 * derives the page route, the API route, the {@code may} entry and the OpenAPI operation from that class.
 *
 * <p>Less common needs:
 *
 * <ul>
 *   <li>A question about an implausible value, which the API returns as a warning: {@code PlausibilityWarnings.raise}. List its
 *       code in {@code ConfirmationRequired.CODES} if the API must ask first.
 *   <li>A required text, or one of a single line: {@code InputCheck.text} and {@code InputCheck.line}.
 *   <li>A password or file content that the input rules must not change: {@code Secret} or {@code Verbatim}.
 *   <li>The input rules for a JSON body that a controller reads itself: {@code InputChecks.checked}.
 *   <li>A page that does not redirect, for example to show a secret once: {@code customPage}, and a controller that calls {@code
 *       Commands.run}.
 *   <li>A PUT that is not a command, or that opens its own transaction: {@code EntityTags.replace}.
 *   <li>A PUT or PATCH whose path has no GET: {@code ETagSource}.
 *   <li>Running a command from Java: {@code Commands.run} or {@code FormCommands.submit}.
 * </ul>
 */
@ApplicationModule(allowedDependencies = {"audit", "form", "form :: typed", "platform"})
@NullMarked
package org.hito.command;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
