/** Figures for Prometheus, on a port of their own that only this machine reaches. */
@NullMarked
package org.hito.admin.metrics;

import org.jspecify.annotations.NullMarked;
