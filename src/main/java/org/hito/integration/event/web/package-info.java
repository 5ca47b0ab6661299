/** The REST API of the event feed. */
@NullMarked
package org.hito.integration.event.web;

import org.jspecify.annotations.NullMarked;
