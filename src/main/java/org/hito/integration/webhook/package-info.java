/** Delivers the events of the feed to other systems: signed, at least once, and outside the transactions that caused them. */
@NullMarked
package org.hito.integration.webhook;

import org.jspecify.annotations.NullMarked;
