package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.hito.platform.idempotency.Idempotency;
import org.hito.testing.As;
import org.hito.testing.Pdfs;
import org.hito.testing.SendsTwice;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A plain HTTP client for the REST API, with one token per person. */
public class ApiClient {

    private static final String BOUNDARY = "----journey";
    public static final byte[] PDF = Pdfs.blank();

    private final HttpClient http = HttpClient.newHttpClient();
    private final JsonMapper json = new JsonMapper();
    private final Map<String, String> bearers = new ConcurrentHashMap<>();
    private final UnaryOperator<String> bearer;
    private final String base;

    /**
     * A client for an application in another process. Users get their token by password, which takes a third of a second
     * each.
     */
    public ApiClient(int port) {
        this.base = "http://127.0.0.1:" + port;
        this.bearer = this::byPassword;
    }

    /** A client for an application in this process, which issues tokens without a password. */
    public ApiClient(int port, As as) {
        this.base = "http://127.0.0.1:" + port;
        this.bearer = as::bearer;
    }

    public record Answer(int status, JsonNode body, HttpResponse<String> raw) {
        public Answer must(int expected) {
            if (status != expected) {
                throw new AssertionError(
                        raw.request().method() + " " + raw.uri() + " answered " + status + ": " + raw.body());
            }
            return this;
        }
    }

    public Answer get(String person, String path) {
        return send(person, request(path).GET());
    }

    Answer inEnglish(String person, String path) {
        return send(person, request(path).setHeader("Accept-Language", "en").GET());
    }

    public Answer post(String person, String path, Object body) {
        return send(
                person,
                request(path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(json.writeValueAsString(body))));
    }

    public Answer put(String person, String path, Object body) {
        return sendJson(person, "PUT", path, body);
    }

    /** Any method, with a JSON body. */
    Answer sendJson(String person, String method, String path, Object body) {
        return send(
                person,
                request(path)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(json.writeValueAsString(body))));
    }

    /** Sends a request with any method, and an empty JSON object if it needs a body. */
    public Answer sendJson(String person, String method, String path) {
        return send(person, bare(method, path));
    }

    Answer anonymous(String method, String path) {
        return exchange(bare(method, path).build());
    }

    private HttpRequest.Builder bare(String method, String path) {
        return request(path)
                .header("Content-Type", "application/json")
                .method(
                        method,
                        method.equals("GET") || method.equals("DELETE")
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString("{}"));
    }

    /** Uploads a file and returns its id. */
    public Answer upload(String person, String initiative, String name, byte[] content) {
        return uploadFile(
                person,
                "/api/documents",
                "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"initiative\"\r\n\r\n" + initiative
                        + "\r\n",
                name,
                content);
    }

    /** Uploads a file without other form fields. */
    public Answer uploadFile(String person, String path, String name, byte[] content) {
        return uploadFile(person, path, "", name, content);
    }

    private Answer uploadFile(String person, String path, String before, String name, byte[] content) {
        String head = before + "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + name
                + "\"\r\nContent-Type: application/octet-stream\r\n\r\n";
        String tail = "\r\n--" + BOUNDARY + "--\r\n";
        return send(
                person,
                request(path)
                        .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                        .POST(BodyPublishers.concat(
                                BodyPublishers.ofString(head),
                                BodyPublishers.ofByteArray(content),
                                BodyPublishers.ofString(tail))));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(base + path)).header("Accept-Language", "es");
    }

    private Answer send(String person, HttpRequest.Builder request) {
        return exchange(request.header("Authorization", bearer(person)).build());
    }

    /** Downloads a file as raw bytes. */
    public byte[] bytes(String person, String path) throws IOException, InterruptedException {
        HttpRequest request =
                request(path).header("Authorization", bearer(person)).build();
        return http.send(request, BodyHandlers.ofByteArray()).body();
    }

    /** Fetches a page with this session. */
    public String page(String session, String path) {
        return exchange(request(path)
                        .header("Accept", "text/html")
                        .header("Cookie", "SESSION=" + session)
                        .build())
                .raw()
                .body();
    }

    /** Returns the person's {@code Authorization} header, for use with other clients. */
    public String bearerOf(String person) {
        return bearer(person);
    }

    /** Sends the requests of this name with a token that already exists. */
    public void useToken(String name, String token) {
        bearers.put(name, "Bearer " + token);
    }

    private String bearer(String person) {
        return bearers.computeIfAbsent(person, bearer);
    }

    private String byPassword(String person) {
        String basic = Base64.getEncoder().encodeToString((person + ":hito-demo").getBytes(StandardCharsets.UTF_8));
        return "Bearer "
                + exchange(request("/api/tokens")
                                .header("Authorization", "Basic " + basic)
                                .POST(BodyPublishers.noBody())
                                .build())
                        .must(201)
                        .body()
                        .path("token")
                        .asString();
    }

    private Answer exchange(HttpRequest request) {
        String path = request.uri().getPath();
        if (!SendsTwice.appliesTo(request.method(), path)) {
            return exchangeOnce(request);
        }
        HttpRequest keyed = HttpRequest.newBuilder(request, (name, value) -> true)
                .header(Idempotency.HEADER, UUID.randomUUID().toString())
                .build();
        Answer first = exchangeOnce(keyed);
        if (first.status < 300) {
            HttpResponse<String> second = exchangeOnce(keyed).must(first.status).raw;
            assertThat(second.headers().firstValue(Idempotency.REPLAYED)).hasValue("true");
            assertThat(second.headers().firstValue("Location"))
                    .isEqualTo(first.raw.headers().firstValue("Location"));
            SendsTwice.assertSameBody(path, first.raw.body(), second.body());
        }
        return first;
    }

    private Answer exchangeOnce(HttpRequest request) {
        try {
            HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
            String body = response.body();
            return new Answer(
                    response.statusCode(),
                    body.startsWith("{") || body.startsWith("[") ? json.readTree(body) : json.missingNode(),
                    response);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
