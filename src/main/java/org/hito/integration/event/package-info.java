/** The event feed: what happened, as ids and links, in an order from which a reader can resume. */
@NullMarked
package org.hito.integration.event;

import org.jspecify.annotations.NullMarked;
