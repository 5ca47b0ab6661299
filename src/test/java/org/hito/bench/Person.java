package org.hito.bench;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A signed-in demonstration user who requests pages without rendering them. */
final class Person {

    private static final Pattern TOKEN = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]+)\"");

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final HttpClient client =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final String base;

    Person(int port, String name) throws IOException, InterruptedException {
        base = "http://127.0.0.1:" + port;
        Matcher token = TOKEN.matcher(body("/sign-in"));
        if (!token.find()) {
            throw new IllegalStateException("The page to sign in has no token");
        }
        String form = "username=" + name + "&password=hito-demo&_csrf="
                + URLEncoder.encode(token.group(1), StandardCharsets.UTF_8);
        HttpResponse<String> answer = client.send(
                request("/sign-in")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form))
                        .build(),
                BodyHandlers.ofString());
        String next = answer.headers().firstValue("Location").orElse("");
        if (answer.statusCode() != 302 || next.contains("/sign-in")) {
            throw new IllegalStateException(name + " could not sign in: " + answer.statusCode() + " " + next);
        }
    }

    /** Returns the nanoseconds until the whole page has arrived, at most {@link #PATIENCE}. */
    double open(String path) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try {
            body(path);
        } catch (HttpTimeoutException tooLong) {
            return PATIENCE.toNanos();
        }
        return System.nanoTime() - begin;
    }

    record Timed(HttpResponse<String> response, double nanos) {}

    /** Sends a form. Building the request is not timed, and a redirect is not followed. */
    Timed send(String path, UnaryOperator<HttpRequest.Builder> form) throws IOException, InterruptedException {
        HttpRequest request = form.apply(request(path)).build();
        long begin = System.nanoTime();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        return new Timed(response, System.nanoTime() - begin);
    }

    /** Returns the pages that this person may open. */
    Set<String> openOf(Set<String> paths) throws IOException, InterruptedException {
        Set<String> open = new HashSet<>();
        for (String path : paths) {
            if (client.send(request(path).build(), BodyHandlers.discarding()).statusCode() == 200) {
                open.add(path);
            }
        }
        return open;
    }

    /**
     * Empty if the response is not a page, or this person may not open it. A page that takes longer than {@link #PATIENCE}
     * has no text, so that a crawl lists it and goes on.
     */
    Optional<String> page(String path) throws IOException, InterruptedException {
        HttpResponse<String> answer;
        try {
            answer = client.send(request(path).build(), BodyHandlers.ofString());
        } catch (HttpTimeoutException tooLong) {
            return Optional.of("");
        }
        boolean page = answer.statusCode() == 200
                && answer.headers().firstValue("Content-Type").orElse("").startsWith("text/html");
        return page ? Optional.of(answer.body()) : Optional.empty();
    }

    String body(String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = client.send(request(path).build(), BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IllegalStateException(path + " answered " + answer.statusCode());
        }
        return answer.body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(base + path))
                .timeout(PATIENCE)
                .header("Accept", "text/html")
                .header("Accept-Language", "es");
    }
}
