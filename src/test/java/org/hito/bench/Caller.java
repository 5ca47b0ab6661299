package org.hito.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.OptionalDouble;

/** The HTTP client with which the benchmarks call both Hito's REST API and Camunda's. */
final class Caller {

    private static final int OK = 200;
    private static final int CONFLICT = 409;
    private static final int SERVER_ERROR = 500;

    private final HttpClient client = HttpClient.newHttpClient();
    private final String base;
    private final String bearer;

    /** @param bearer the caller's credentials, or empty for none */
    Caller(int port, String bearer) {
        this.base = "http://127.0.0.1:" + port;
        this.bearer = bearer;
    }

    String get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    /** The nanoseconds until the whole response has arrived. Empty if this caller may not read the path, or it has no record. */
    OptionalDouble time(String path) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        int status =
                client.send(request(path).build(), BodyHandlers.discarding()).statusCode();
        if (status >= SERVER_ERROR) {
            throw new IllegalStateException(path + " answered " + status);
        }
        return status == OK ? OptionalDouble.of(System.nanoTime() - begin) : OptionalDouble.empty();
    }

    String post(String path, String json) throws IOException, InterruptedException {
        return send(request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)));
    }

    String put(String path, String json) throws IOException, InterruptedException {
        return send(request(path).header("Content-Type", "application/json").PUT(BodyPublishers.ofString(json)));
    }

    /** Returns whether the request succeeded. Another client may have been faster. */
    boolean isTaken(String path, String json) throws IOException, InterruptedException {
        HttpRequest request = request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json))
                .build();
        HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());
        if (answer.statusCode() != CONFLICT && answer.statusCode() != OK) {
            throw new IllegalStateException(answer.uri() + " answered " + answer.statusCode() + ": " + answer.body());
        }
        return answer.statusCode() == OK;
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path));
        return bearer.isEmpty() ? request : request.header("Authorization", bearer);
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
        if (answer.statusCode() >= 300) {
            throw new IllegalStateException(answer.uri() + " answered " + answer.statusCode() + ": " + answer.body());
        }
        return answer.body();
    }
}
