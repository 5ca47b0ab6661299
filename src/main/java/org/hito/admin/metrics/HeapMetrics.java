package org.hito.admin.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.stereotype.Component;

/** Metrics of the Java heap. */
@Component
class HeapMetrics implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Runtime runtime = Runtime.getRuntime();
        Gauge.builder("hito.heap.used.bytes", () -> runtime.totalMemory() - runtime.freeMemory())
                .description("Heap in use, including garbage that has not been collected yet.")
                .register(registry);
        Gauge.builder("hito.heap.max.bytes", runtime::maxMemory)
                .description("The largest size that the heap may reach.")
                .register(registry);
    }
}
