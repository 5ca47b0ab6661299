package org.hito.council.item;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * A document that members read before they vote on a matter.
 *
 * @param href its URL, relative to the application
 * @param sha256 hex hash of the content that was frozen at submission
 */
@Schema(name = "Paper")
public record ItemDocument(String name, String href, String sha256) {}
