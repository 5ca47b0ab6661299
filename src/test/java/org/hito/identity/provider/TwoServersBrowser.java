package org.hito.identity.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.HtmlUtils;

/** A minimal browser that follows redirects between two servers. It supports only pages, forms, links and cookies. */
final class TwoServersBrowser {

    private static final Pattern HIDDEN =
            Pattern.compile("<input type=\"hidden\"[^>]* name=\"([^\"]+)\"[^>]* value=\"([^\"]*)\"");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, Map<String, String>> cookies = new HashMap<>();
    private URI at;
    private int status;
    private String page = "";

    TwoServersBrowser(int port) {
        at = URI.create("http://localhost:" + port + "/");
    }

    TwoServersBrowser open(String path) throws IOException, InterruptedException {
        return go(at.resolve(path), null);
    }

    /** @param text the link's text */
    TwoServersBrowser follow(String text) throws IOException, InterruptedException {
        Matcher link = Pattern.compile("<a [^>]*href=\"([^\"]+)\"[^>]*>" + Pattern.quote(text))
                .matcher(page);
        assertThat(link.find()).as(text + " on " + at + "\n" + page).isTrue();
        return open(HtmlUtils.htmlUnescape(link.group(1)));
    }

    /** @param action the end of the form's action URL, without its query */
    TwoServersBrowser send(String action, Map<String, String> typed) throws IOException, InterruptedException {
        Matcher form = Pattern.compile(
                        "<form[^>]* action=\"([^\"?]*" + action + "(?:\\?[^\"]*)?)\".*?</form>", Pattern.DOTALL)
                .matcher(page);
        assertThat(form.find()).as(action + " on " + at + "\n" + page).isTrue();
        Map<String, String> fields = new LinkedHashMap<>();
        HIDDEN.matcher(form.group())
                .results()
                .forEach(it -> fields.put(it.group(1), HtmlUtils.htmlUnescape(it.group(2))));
        fields.putAll(typed);
        return go(
                at.resolve(HtmlUtils.htmlUnescape(form.group(1))),
                fields.entrySet().stream()
                        .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&")));
    }

    String path() {
        return at.getPath();
    }

    int status() {
        return status;
    }

    /** Returns the page's visible text. */
    String text() {
        return HtmlUtils.htmlUnescape(
                page.replaceAll("(?s)<head>.*?</head>|<[^>]*>", " ").replaceAll("\\s+", " "));
    }

    private TwoServersBrowser go(URI target, String form) throws IOException, InterruptedException {
        Map<String, String> ours = cookies.computeIfAbsent(target.getAuthority(), it -> new LinkedHashMap<>());
        HttpRequest.Builder request = HttpRequest.newBuilder(target)
                .header("Accept", "text/html")
                .header("Accept-Language", "es")
                .header(
                        "Cookie",
                        ours.entrySet().stream()
                                .map(it -> it.getKey() + "=" + it.getValue())
                                .collect(Collectors.joining("; ")));
        if (form != null) {
            request.header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(form));
        }
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        for (String cookie : response.headers().allValues("Set-Cookie")) {
            String[] pair = cookie.split(";")[0].split("=", 2);
            ours.put(pair[0], pair[1]);
        }
        at = target;
        status = response.statusCode();
        page = response.body();
        return status / 100 == 3
                ? go(target.resolve(response.headers().firstValue("Location").orElseThrow()), null)
                : this;
    }
}
