package org.hito.journey.recording;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.hito.form.Browser;
import org.springframework.util.MultiValueMap;

/** A person of the demonstration who is signed in to the pages, for what the API does not offer. */
final class PageSession {

    private static final Pattern TOKEN = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]+)\"");

    private final HttpClient http =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final String url;

    PageSession(String url, String person) throws IOException, InterruptedException {
        this.url = url;
        submit("/sign-in", "/sign-in/demo", "username=" + person);
    }

    String get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url + path)), 200);
    }

    /** Sends URL-encoded fields with the page's CSRF token, and expects the redirect that follows a success. */
    void submit(String page, String action, String fields) throws IOException, InterruptedException {
        String token =
                TOKEN.matcher(get(page)).results().findFirst().orElseThrow().group(1);
        post(action, fields + "&_csrf=" + URLEncoder.encode(token, UTF_8), 302);
    }

    /** Opens the form of a task or a step. Unlike the API, its page sends the ids of rows. */
    Form open(String path) throws IOException, InterruptedException {
        return new Form(path, get(path));
    }

    final class Form {

        private final String path;
        private final String page;
        private final MultiValueMap<String, String> fields;

        private Form(String path, String page) {
            int start = page.indexOf("action=\"" + path + "\"");
            this.path = path;
            this.page = page;
            fields = Browser.submit(page.substring(start, page.indexOf("</form>", start)));
        }

        Form type(String field, String value) {
            fields.set(field, value);
            return this;
        }

        Form remove(String row) throws IOException, InterruptedException {
            int start = page.indexOf("remove:", page.indexOf("name=\"_row." + row + "\""));
            return new Form(path, press(page.substring(start, page.indexOf('"', start)), 200));
        }

        void save() throws IOException, InterruptedException {
            press("draft", 302);
        }

        void complete() throws IOException, InterruptedException {
            press("complete", 302);
        }

        private String press(String button, int status) throws IOException, InterruptedException {
            StringJoiner body = new StringJoiner("&");
            fields.set("_action", button);
            fields.forEach((name, values) -> values.forEach(
                    value -> body.add(URLEncoder.encode(name, UTF_8) + "=" + URLEncoder.encode(value, UTF_8))));
            return post(path, body.toString(), status);
        }
    }

    private String post(String action, String fields, int status) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(URI.create(url + action))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(fields)),
                status);
    }

    private String send(HttpRequest.Builder request, int status) throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(request.header("Accept-Language", "es").build(), BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%s: %s", response.uri(), response.body())
                .isEqualTo(status);
        return response.body();
    }
}
