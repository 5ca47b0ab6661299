/**
 * The pages and REST endpoints for voting rounds: reading the matter, casting a ballot, and the chair's commands. Both use
 * the same view of a round, limited to what the user may see.
 */
@NullMarked
package org.hito.council.round.web;

import org.jspecify.annotations.NullMarked;
