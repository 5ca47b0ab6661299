package org.hito.platform.servlet;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.apache.coyote.AbstractProtocol;
import org.apache.coyote.RequestGroupInfo;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;

/** Publishes Tomcat's own request counters as Micrometer metrics, so requests need no extra instrumentation. */
@Component
class RequestMetrics implements MeterBinder {

    private static final double MILLIS = 1000;

    private final ApplicationContext context;

    RequestMetrics(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        if (context instanceof WebServerApplicationContext web
                && web.getWebServer() instanceof TomcatWebServer tomcat
                && tomcat.getTomcat().getConnector().getProtocolHandler() instanceof AbstractProtocol<?> protocol
                && protocol.getHandler().getGlobal() instanceof RequestGroupInfo all) {
            FunctionCounter.builder("hito.requests", all, RequestGroupInfo::getRequestCount)
                    .description("Requests answered since the start.")
                    .register(registry);
            FunctionCounter.builder("hito.request.errors", all, RequestGroupInfo::getErrorCount)
                    .description("Requests answered with a status of 400 or more.")
                    .register(registry);
            FunctionCounter.builder("hito.request.seconds", all, it -> it.getProcessingTime() / MILLIS)
                    .description("Total time spent on requests.")
                    .register(registry);
            Gauge.builder("hito.connections", protocol::getConnectionCount)
                    .description("Open HTTP connections.")
                    .register(registry);
        }
    }
}
