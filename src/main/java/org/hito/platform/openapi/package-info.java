/**
 * Builds the OpenAPI document: its tags, standard errors and examples, and exact schemas.
 *
 * <p>In a response, every component of a record is required, and a nullable one may be null. It is optional if {@code JsonInclude}
 * can leave it out, or if it is a {@code Secret}, which a repeated request does not get. In a request, a component is optional
 * unless its {@code Schema} annotation requires it. Require it only if every operation that takes the record rejects its absence.
 * A record that is used in both directions follows the rules for requests.
 *
 * <p>A download needs a path with an extension, {@code produces}, or {@code ReturnsUploadedFile}. An upload declares that it
 * consumes multipart data. If two records have the same name, the newer one states another in {@code Schema}.
 */
@NullMarked
package org.hito.platform.openapi;

import org.jspecify.annotations.NullMarked;
