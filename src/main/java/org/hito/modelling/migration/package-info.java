/**
 * Migrates the running processes of one or many initiatives to the active model release (version of the processes and
 * forms). A migration can first be rehearsed as a dry run.
 */
@NullMarked
package org.hito.modelling.migration;

import org.jspecify.annotations.NullMarked;
