package org.hito.journey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.hito.testing.As;
import org.hito.testing.Depth;
import org.hito.testing.Statements;
import org.hito.testing.Statements.Statement;

/** Requests pages and API paths as one user. It remembers statuses and links, and passes each response to the checks. */
final class Crawler {

    /** Links to pages of the application. Those with a query only change how a page is shown. */
    private static final Pattern LINK = Pattern.compile("<a [^>]*href=\"(/[^\"#?]*)\"");

    private static final int LINKS_OF_A_KIND = Depth.of(1, 3);

    /** Names of tables, models, steps and assessment items. The default run treats them like ids and follows one link of each. */
    private static final Pattern NAME = Pattern.compile("(?<=/(tables|models|steps|items)/)[^/.]+");

    /** @param statements empty unless they were recorded */
    record Response(String user, String path, int status, byte[] body, String text, List<Statement> statements) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Integer> statuses = new LinkedHashMap<>();
    private final Set<String> requestedKinds = new HashSet<>();
    private final Map<String, String> openedByKind = new LinkedHashMap<>();
    private final Map<String, String> pageByLink = new LinkedHashMap<>();
    private final Map<String, Integer> linksByKind = new HashMap<>();
    private final Queue<String> pendingLinks = new ArrayDeque<>();
    private final String origin;
    private final String user;
    private final String session;
    private final String bearer;
    private final Consumer<Response> checks;

    Crawler(int port, As as, String user, Consumer<Response> checks) {
        this.origin = "http://127.0.0.1:" + port;
        this.user = user;
        this.session = as.session(user);
        this.bearer = as.bearer(user);
        this.checks = checks;
    }

    /** Returns the status. A path is requested only once. */
    int visit(String path) {
        Integer known = statuses.get(path);
        return known == null ? get(path).status() : known;
    }

    Response get(String path) {
        return send(path, false);
    }

    Response getWithStatements(String path) {
        return send(path, true);
    }

    /**
     * Visits the links that were found so far, and those on the pages that they lead to. The default run skips a link if the user has
     * opened the same kind of page for another record.
     */
    void followLinks() {
        while (!pendingLinks.isEmpty()) {
            String link = pendingLinks.remove();
            if (Depth.isThorough() || !openedByKind.containsKey(ReadablePaths.kind(link))) {
                visit(link);
            }
        }
    }

    Map<String, Integer> statuses() {
        return Collections.unmodifiableMap(statuses);
    }

    /** The {@linkplain ReadablePaths#kind kinds} of all requested paths that have no query. */
    Set<String> requestedKinds() {
        return Collections.unmodifiableSet(requestedKinds);
    }

    /** The requested kinds that returned 200 at least once. */
    Set<String> openedKinds() {
        return Collections.unmodifiableSet(openedByKind.keySet());
    }

    /** One path of each opened kind. */
    List<String> openedPaths() {
        return List.copyOf(openedByKind.values());
    }

    int linkCount() {
        return pageByLink.size();
    }

    /** The links that returned an error, each with its status and a page that shows it. */
    List<String> deadLinks() {
        return pageByLink.keySet().stream()
                .filter(link -> statuses.getOrDefault(link, 0) >= 400)
                .map(link -> "%s %d %s on %s".formatted(user, statuses.get(link), link, pageByLink.get(link)))
                .toList();
    }

    private Response send(String path, boolean withStatements) {
        boolean api = path.startsWith("/api/");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(origin + path))
                .header("Accept", "text/html, */*")
                .header(api ? "Authorization" : "Cookie", api ? bearer : "SESSION=" + session);
        String recording = UUID.randomUUID().toString();
        if (withStatements) {
            request.header(Statements.HEADER, recording);
        }
        HttpResponse<byte[]> received = exchange(request.build());
        Response response = new Response(
                user,
                path,
                received.statusCode(),
                received.body(),
                new String(received.body(), StandardCharsets.UTF_8),
                withStatements ? Statements.ofRequest(recording) : List.of());
        remember(response);
        checks.accept(response);
        return response;
    }

    private void remember(Response response) {
        String path = response.path();
        statuses.put(path, response.status());
        if (path.contains("?")) {
            return;
        }
        requestedKinds.add(ReadablePaths.kind(path));
        if (response.status() == 200) {
            openedByKind.putIfAbsent(ReadablePaths.kind(path), path);
            // the links of a mail are for its recipient, who may be another user
            if (!path.startsWith("/mails")) {
                LINK.matcher(response.text()).results().forEach(it -> addLink(it.group(1), path));
            }
        }
    }

    private void addLink(String link, String page) {
        if (pageByLink.containsKey(link)) {
            return;
        }
        String kind = ReadablePaths.kind(Depth.of(NAME.matcher(link).replaceAll("*"), link));
        if (linksByKind.merge(kind, 1, Integer::sum) <= LINKS_OF_A_KIND) {
            pageByLink.put(link, page);
            pendingLinks.add(link);
        }
    }

    private HttpResponse<byte[]> exchange(HttpRequest request) {
        try {
            return http.send(request, BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(user + " " + request.uri(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
