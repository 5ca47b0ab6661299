/** The administrators' pages and the API of webhooks. */
@NullMarked
package org.hito.integration.webhook.web;

import org.jspecify.annotations.NullMarked;
