/**
 * Connects requests (runs of chamber-defined processes) to Camunda: the delegates of the council vote
 * {@code request-vote}, and the context of a request's user tasks.
 */
@NullMarked
package org.hito.request.process;

import org.jspecify.annotations.NullMarked;
