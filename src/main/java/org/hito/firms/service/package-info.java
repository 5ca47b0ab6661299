/**
 * Manages the services that initiatives offer to firms, and their delivery. A firm gets a free service in the same
 * category only once within a time window, unless the council allows more. A paid service leaves an amount due, which
 * the finance module collects.
 */
@NamedInterface("service")
@NullMarked
package org.hito.firms.service;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
