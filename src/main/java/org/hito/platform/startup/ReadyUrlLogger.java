package org.hito.platform.startup;

import java.net.InetAddress;
import org.hito.platform.ListenerOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Logs the application's URL when it is ready. */
@Component
class ReadyUrlLogger {

    private static final Logger LOG = LoggerFactory.getLogger(ReadyUrlLogger.class);

    @EventListener
    @Order(ListenerOrder.LOG_READY_URL)
    void ready(ApplicationReadyEvent event) {
        WebServer server =
                event.getApplicationContext() instanceof WebServerApplicationContext web ? web.getWebServer() : null;
        if (server != null) {
            LOG.info("Hito is ready: {}", address(event.getApplicationContext().getEnvironment(), server.getPort()));
        }
    }

    private static String address(Environment environment, int port) {
        String scheme = environment.containsProperty("server.ssl.bundle")
                        || environment.containsProperty("server.ssl.key-store")
                ? "https"
                : "http";
        InetAddress bound = environment.getProperty("server.address", InetAddress.class);
        String host = bound == null || bound.isAnyLocalAddress() || bound.isLoopbackAddress()
                ? "localhost"
                : bound.getHostAddress();
        return "%s://%s:%d%s"
                .formatted(scheme, host, port, environment.getProperty("server.servlet.context-path", "/"));
    }
}
