package org.hito.platform.rejection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.hito.identity.Role;
import org.hito.identity.TestPeople;
import org.hito.platform.MovableClock;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.layout.Assets;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.OwnContext;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Checks on a real server with low rate and size limits that a request over a limit is rejected, and that the error
 * names the limit.
 */
@HitoTest(
        properties = {
            "hito.limits.public-per-minute=1",
            "hito.limits.uploads-per-hour=2",
            "hito.limits.exports-per-hour=2",
            "hito.limits.tables-per-hour=3",
            "hito.limits.identical-refusals=3",
            "spring.servlet.multipart.max-file-size=1MB",
            "spring.servlet.multipart.max-request-size=3MB",
            "server.tomcat.max-part-count=20",
            "server.tomcat.max-parameter-count=30"
        })
@OwnContext("lowers the limits of the server")
@AtDepth(Depth.THOROUGH)
class RateLimitsIT {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    TestPeople people;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MovableClock clock;

    @Autowired
    RejectionThrottle rejectionThrottle;

    @Autowired
    Assets assets;

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    RequestMappingHandlerMapping mappings;

    @Test
    void publicPagesAreLimitedPerAddress() throws Exception {
        assertThat(send(from("192.0.2.1", "/public/community.json")).statusCode())
                .isEqualTo(200);

        assertLimited(send(from("192.0.2.1", "/public")), 60, "limit of 1 requests per minute");
        assertThat(send(from("192.0.2.2", "/public")).statusCode()).isEqualTo(200);
        assertThat(send(from("192.0.2.1", assets.path("app.css"))).statusCode()).isEqualTo(200);
        assertThat(send(from("192.0.2.1", "/actuator/health")).statusCode()).isNotEqualTo(429);
        assertThat(send(from("192.0.2.1", "/api/me").header("Authorization", as.bearer("neighbour")))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void uploadsAreLimitedPerPerson() throws Exception {
        people.add("uploader", Role.DIRECTOR);
        people.add("other-uploader", Role.DIRECTOR);
        String file = file("a.csv", "Nombre;Tipo\nTejidos del Sur;Empresa\n");
        for (int i = 0; i < 2; i++) {
            assertThat(upload("uploader", file).statusCode()).isEqualTo(201);
        }

        assertLimited(upload("uploader", file), 1800, "limit of 2 uploads per hour");
        assertThat(upload("uploader", file("a.csv", "")).statusCode())
                .as("no file chosen")
                .isEqualTo(400);
        assertThat(upload("other-uploader", file).statusCode()).isEqualTo(201);
    }

    @Test
    void exportsShareOneAllowancePerPerson() throws Exception {
        people.add("exporter", Role.AUDITOR);
        assertThat(send(by("exporter", "/api/actors.csv")).statusCode()).isEqualTo(200);
        assertThat(send(by("exporter", "/decisions/export?format=csv")).statusCode())
                .isEqualTo(200);

        assertLimited(send(by("exporter", "/api/audit/proof.zip")), 1800, "limit of 2 exports per hour");
        assertLimited(send(by("exporter", "/projects?export=xlsx")), 1800, "limit of 2 exports per hour");
        assertLimited(send(by("exporter", "/actors.xlsx")), 1800, "limit of 2 exports per hour");
        assertThat(send(by("exporter", "/api/actors")).statusCode()).isEqualTo(200);
    }

    @Test
    void liveTablesHaveTheirOwnAllowance() throws Exception {
        people.add("analyst", Role.AUDITOR);
        for (String path : List.of("/api/tables/projects.csv", "/api/tables/tasks.xlsx", "/tables/projects.csv")) {
            assertThat(send(by("analyst", path)).statusCode()).isEqualTo(200);
        }

        assertLimited(send(by("analyst", "/api/tables/actions.csv")), 1200, "limit of 3 table downloads per hour");
        assertThat(send(by("analyst", "/api/actors.csv")).statusCode()).isEqualTo(200);
    }

    @Test
    void everyArchiveIsLimited() {
        assertThat(mappings.getHandlerMethods().entrySet())
                .filteredOn(it -> it.getKey().getPatternValues().stream().anyMatch(path -> path.endsWith(".zip")))
                .isNotEmpty()
                .allMatch(it -> it.getValue().hasMethodAnnotation(ExpensiveExport.class));
    }

    @Test
    void aFloodOfIdenticalRejectionsIsSummarisedInTheAuditLog() throws Exception {
        people.add("reviewer", Role.AUDITOR);
        for (int i = 0; i < 20; i++) {
            assertThat(send(by("flooder", "/api/people")).statusCode()).isEqualTo(403);
        }
        assertThat(refusals("flooder")).hasSize(3);

        clock.advance(RejectionCounts.WINDOW);
        rejectionThrottle.summariseExpired();

        assertThat(refusals("flooder"))
                .hasSize(4)
                .last()
                .asString()
                .contains("\"count\":17", "/api/people", "since", "until");
        long seq = jdbc.sql("SELECT max(seq) FROM audit_entry WHERE stream = 'system' AND actor = ?")
                .param(as.view("flooder").id())
                .query(Long.class)
                .single();
        assertThat(send(by("reviewer", "/audit/streams/system/" + seq)).body())
                .contains("This entry summarises 17 more refusals.");
    }

    @Test
    void errorForAnOversizedRequestNamesTheExceededLimit() throws Exception {
        String field = "--b\r\nContent-Disposition: form-data; name=\"note\"\r\n\r\n%s\r\n";

        assertTooLarge(upload("sender", file("a.csv", "x".repeat(1_100_000))), "file is larger than the limit of 1 MB");
        assertTooLarge(upload("sender", file("a.csv", "x".repeat(900_000)).repeat(4)), "3 MB for all files");
        assertTooLarge(upload("sender", field.formatted("x").repeat(21)), "limit of 20 fields");
        assertTooLarge(upload("sender", field.formatted("x".repeat(800_000)).repeat(3)), "limit of 2 MB");
        assertTooLarge(upload("sender", file("a".repeat(3_000) + ".csv", "x")), "limit of 2,048 bytes");
        assertTooLarge(post("/api/people", "application/json", "x".repeat(3_000_000)), "limit of 2 MB");
        assertThat(post("/me/tokens", "application/x-www-form-urlencoded", "a=1&".repeat(31))
                        .body())
                .contains("limit of 30 fields");
        assertThat(post(
                                "/actors/imports",
                                "multipart/form-data; boundary=b",
                                file("a.csv", "x".repeat(1_100_000)) + "--b--\r\n")
                        .body())
                .as("on a page, with the layout")
                .contains("file is larger than the limit of 1 MB", "class=\"brand\"");
    }

    private List<String> refusals(String username) {
        return jdbc.sql("""
                        SELECT v.data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.event = 'access.refused' AND e.actor = ? ORDER BY e.seq
                        """).param(as.view(username).id()).query(String.class).list();
    }

    private static void assertLimited(HttpResponse<String> response, long longestWait, String message) {
        assertThat(response.statusCode()).isEqualTo(429);
        assertThat(response.headers().firstValueAsLong("Retry-After").orElseThrow())
                .isBetween(1L, longestWait);
        assertThat(response.body()).contains(message);
    }

    private static void assertTooLarge(HttpResponse<String> response, String message) {
        assertThat(response.body()).contains(message);
        assertThat(response.statusCode()).as(message).isEqualTo(413);
    }

    private static String file(String name, String content) {
        return "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + name + "\"\r\n\r\n" + content
                + "\r\n";
    }

    private HttpResponse<String> upload(String person, String parts) throws IOException, InterruptedException {
        return send(by(person, "/api/actor-imports")
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(BodyPublishers.ofString(parts + "--b--\r\n")));
    }

    private HttpResponse<String> post(String path, String type, String body) throws IOException, InterruptedException {
        return send(by("sender", path).header("Content-Type", type).POST(BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder by(String person, String path) {
        return path.startsWith("/api/")
                ? request(path).header("Authorization", as.bearer(person))
                : request(path).header("Cookie", "SESSION=" + as.session(person));
    }

    /** Loopback is a trusted proxy, so the server takes the client's address from the header. */
    private HttpRequest.Builder from(String address, String path) {
        return request(path).header("X-Forwarded-For", address);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Accept-Language", "en");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
