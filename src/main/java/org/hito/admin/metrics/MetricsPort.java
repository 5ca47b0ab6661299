package org.hito.admin.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.hito.platform.ListenerOrder;
import org.hito.platform.startup.StartupRefused;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Serves {@code GET /metrics} on the loopback address if a metrics port is configured. */
@Component
class MetricsPort {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsPort.class);
    private static final int METHOD_NOT_ALLOWED = 405;

    private final @Nullable Integer port;
    private final List<MeterBinder> meterBinders;
    private @Nullable HttpServer server;

    MetricsPort(@Value("${hito.metrics.port:#{null}}") @Nullable Integer port, List<MeterBinder> meterBinders) {
        this.port = port;
        this.meterBinders = meterBinders;
    }

    @EventListener(ApplicationReadyEvent.class)
    @Order(ListenerOrder.OPEN_METRICS_PORT)
    void open() {
        if (port == null) {
            return;
        }
        try {
            HttpServer opened = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            opened.createContext("/metrics", this::answer);
            opened.start();
            server = opened;
            LOG.info("Prometheus metrics are at http://localhost:{}/metrics", address());
        } catch (IOException e) {
            throw new StartupRefused(
                    "hito.metrics.port is %d, and that port cannot be opened (%s): give another one."
                            .formatted(port, e.getMessage()),
                    e);
        }
    }

    /** The port that it listens on, or 0 if it is not running. */
    int address() {
        return server == null ? 0 : server.getAddress().getPort();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET")) {
                exchange.sendResponseHeaders(METHOD_NOT_ALLOWED, -1);
                return;
            }
            byte[] text = scrape().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(200, text.length);
            exchange.getResponseBody().write(text);
        }
    }

    /**
     * Binds the meters anew for each scrape. A module then needs one query for all its meters, and a value that is unknown, for
     * example while the database is down, is absent instead of NaN.
     */
    private String scrape() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try {
            for (MeterBinder module : meterBinders) {
                try {
                    module.bindTo(registry);
                } catch (RuntimeException e) {
                    LOG.debug("The metrics of {} are unavailable", module, e);
                }
            }
            return registry.scrape();
        } finally {
            registry.close();
        }
    }

    @PreDestroy
    void close() {
        if (server != null) {
            server.stop(0);
        }
    }
}
