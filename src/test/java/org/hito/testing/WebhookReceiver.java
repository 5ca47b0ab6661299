package org.hito.testing;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A webhook receiver on the loopback address that records its requests. */
public final class WebhookReceiver implements AutoCloseable {

    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    /** Part of the URL's path and query, like the key in a Teams URL. */
    public static final String URL_KEY = "key-in-the-url";

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private volatile HttpHandler response = exchange -> exchange.sendResponseHeaders(204, -1);

    public record Request(Headers headers, String body) {

        public String id() {
            return String.valueOf(headers.getFirst("webhook-id"));
        }

        public JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }

        /** Verifies the signature and the timestamp as a real receiver does. The library's own check reads the machine's clock. */
        public void verify(String secret) throws Exception {
            long timestamp = Long.parseLong(headers.getFirst("webhook-timestamp"));
            if (Math.abs(TestClock.now().getEpochSecond() - timestamp) > TOLERANCE.toSeconds()) {
                throw new WebhookVerificationException("The timestamp is not current");
            }
            if (!new Webhook(secret).sign(id(), timestamp, body).equals(headers.getFirst("webhook-signature"))) {
                throw new WebhookVerificationException("The signature does not match");
            }
        }
    }

    public WebhookReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                HttpHandler current = response;
                requests.add(new Request(exchange.getRequestHeaders(), body));
                current.handle(exchange);
            }
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + URL_KEY + "?sig=" + URL_KEY;
    }

    public void answer(int status) {
        answer(exchange -> exchange.sendResponseHeaders(status, -1));
    }

    public void answer(HttpHandler handler) {
        response = handler;
    }

    /** Closes connections without an answer. */
    public void goDown() {
        answer(exchange -> {
            throw new IOException("The receiver is down");
        });
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
