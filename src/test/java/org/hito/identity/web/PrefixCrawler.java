package org.hito.identity.web;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.springframework.http.server.PathContainer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.HtmlUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Follows the links and redirects of a server that runs below a path prefix, one page of each kind, and collects the addresses
 * that lack the prefix or match no route. It requests only addresses below the prefix of that server.
 */
final class PrefixCrawler {

    /** Any attribute whose value is a path, except the hidden fields that the server reads itself. */
    private static final Pattern ATTRIBUTE = Pattern.compile("\\s(?!value=)([a-z-]+)=\"(/[^\"#]*)");

    private static final Pattern STYLE_URL = Pattern.compile("url\\([\"']?([\\w./-]+)[\"']?\\)");
    private static final Pattern NOT_A_ROUTE = Pattern.compile("/(assets|swagger-ui)/.*|/api-docs");
    private static final Set<String> FOLLOWED = Set.of("href", "src", "hx-get");

    /** Files without links that are slow to make. */
    private static final Pattern DOWNLOAD = Pattern.compile("[^?]*\\.(zip|pdf|xlsx|csv|json)(\\?.*)?");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Set<String> faults = new TreeSet<>();
    private final Set<String> requested = new TreeSet<>();
    private final Set<String> checked = new HashSet<>();
    private final Set<String> opened = new HashSet<>();
    private final Queue<String> ahead = new ArrayDeque<>();
    private final String origin;
    private final String prefix;
    private final List<PathPattern> routes;

    PrefixCrawler(int port, String prefix, RequestMappingHandlerMapping mappings) {
        this.origin = "http://localhost:" + port;
        this.prefix = prefix;
        this.routes = mappings.getHandlerMethods().keySet().stream()
                .flatMap(it -> it.getPatternValues().stream())
                .map(PathPatternParser.defaultInstance::parse)
                .toList();
    }

    Set<String> faults() {
        return faults;
    }

    Set<String> requested() {
        return requested;
    }

    /** Opens the start pages, and from there every kind of page that no earlier reader could open. */
    void crawl(String session, List<String> start) throws IOException, InterruptedException {
        Set<String> tried = new HashSet<>();
        start.forEach(it -> opened.remove(kind(prefix + it)));
        start.forEach(it -> ahead.add(prefix + it));
        while (!ahead.isEmpty()) {
            String address = ahead.remove();
            if (!opened.contains(kind(address)) && tried.add(kind(address))) {
                open(address, session);
            }
        }
    }

    private void open(String address, String session) throws IOException, InterruptedException {
        URI uri = URI.create(origin + address.replace(" ", "%20"));
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(uri)
                        .header("Cookie", "SESSION=" + session)
                        .build(),
                BodyHandlers.ofString());
        requested.add(address);
        if (response.statusCode() < 400) {
            opened.add(kind(address));
        } else if (response.statusCode() >= 500 || address.startsWith(prefix + "/assets/")) {
            faults.add(address + " answers " + response.statusCode());
        }
        for (String header : List.of("Location", "Refresh", "HX-Redirect")) {
            response.headers()
                    .firstValue(header)
                    .ifPresent(it -> found(it.replaceFirst("^\\d+; url=", "").replace(origin, ""), address, true));
        }
        String type = response.headers().firstValue("Content-Type").orElse("");
        if (type.startsWith("text/html")) {
            ATTRIBUTE
                    .matcher(response.body())
                    .results()
                    .forEach(it -> found(HtmlUtils.htmlUnescape(it.group(2)), address, FOLLOWED.contains(it.group(1))));
        } else if (type.startsWith("text/css")) {
            STYLE_URL
                    .matcher(response.body())
                    .results()
                    .forEach(it -> found(uri.resolve(it.group(1)).getPath(), address, true));
        }
    }

    private void found(String address, String page, boolean follow) {
        if (!address.startsWith(prefix + "/")) {
            faults.add(kind(address) + " on " + kind(page) + " lacks the prefix");
            return;
        }
        if (checked.add(kind(address))
                && !isRoute(address.substring(prefix.length()).replaceFirst("\\?.*", ""))) {
            faults.add(kind(address) + " on " + kind(page) + " matches no route");
        }
        if (follow && !DOWNLOAD.matcher(address).matches()) {
            ahead.add(address);
        }
    }

    private boolean isRoute(String path) {
        PathContainer parsed = PathContainer.parsePath(path);
        return NOT_A_ROUTE.matcher(path).matches() || routes.stream().anyMatch(it -> it.matches(parsed));
    }

    /** Addresses that differ only in ids, numbers or the query are of one kind. */
    private static String kind(String address) {
        return address.replaceFirst("\\?.*", "").replaceAll("[0-9a-f]{8}-[0-9a-f-]{27}|(?<=/)\\d+\\b", "*");
    }
}
