/** Serves metrics to Prometheus on a separate loopback port. A module adds its own with a {@code MeterBinder} bean. */
@NullMarked
package org.hito.admin.metrics;

import org.jspecify.annotations.NullMarked;
