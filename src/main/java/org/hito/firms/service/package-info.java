/**
 * Services that initiatives offer to firms, and their delivery. A free service of the same line is not given to a firm twice
 * within a window (Q38) unless the council allows it. A charged one leaves an amount due, which the finance module collects.
 */
@NamedInterface("service")
@NullMarked
package org.hito.firms.service;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
