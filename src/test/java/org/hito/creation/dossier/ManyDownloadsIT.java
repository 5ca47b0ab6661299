package org.hito.creation.dossier;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.Cookie;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.hito.HitoApplication;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.FieldType;
import org.hito.identity.token.Tokens;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.ChildJvm;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.form.HandleTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;

/** A server with the service's Java options, and so a heap of 1 GB, gets 50 downloads of large dossiers at once. */
@HitoTest
@AtDepth(Depth.THOROUGH)
class ManyDownloadsIT {

    private static final int AT_ONCE = 50;
    private static final int LEAST_PAGES = 50;
    private static final Duration HOME_LIMIT = Duration.ofSeconds(30);

    /** Nearly the longest answer. Its short paragraphs fill many pages. */
    private static final String PROSE = "Las empresas de la región exportan café tostado.\n".repeat(200);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path folder;

    @Autowired
    CreationFixture fixture;

    @Autowired
    HandleTask handle;

    @Autowired
    Tokens tokens;

    @Autowired
    As as;

    @Autowired
    Environment environment;

    private String server = "";

    @Test
    void allReadersOfOneDossierGetItAndThoseOfManyGetItOrAreAskedToRetry() throws Exception {
        Stage popular = submitted();
        List<Stage> others = Stream.generate(this::submitted).limit(AT_ONCE / 2).toList();
        try (ChildJvm child = start()) {
            child.awaitLine("Hito is ready");
            HttpRequest home = home(popular.director());
            assertThat(http.send(home, BodyHandlers.discarding()).statusCode()).isEqualTo(200);

            var same = sendAtOnce("one dossier", Collections.nCopies(AT_ONCE, dossier(popular, "es")), home);
            byte[] file = same.getFirst().body();
            assertThat(same).hasSize(AT_ONCE).allMatch(it -> it.statusCode() == 200);
            assertThat(same).extracting(HttpResponse::body).containsOnly(file);
            try (PDDocument pdf = Loader.loadPDF(file)) {
                System.out.printf("The dossier has %d pages%n", pdf.getNumberOfPages());
                assertThat(pdf.getNumberOfPages()).isGreaterThanOrEqualTo(LEAST_PAGES);
            }

            var different = sendAtOnce(
                    "different dossiers",
                    others.stream()
                            .flatMap(it -> Stream.of(dossier(it, "es"), dossier(it, "en")))
                            .toList(),
                    home);
            assertThat(different).extracting(HttpResponse::statusCode).containsOnly(200, 503);
            var refused =
                    different.stream().filter(it -> it.statusCode() == 503).toList();
            assertThat(refused).isNotEmpty().allSatisfy(it -> {
                assertThat(it.headers().firstValue("Retry-After")).hasValue("30");
                assertThat(new String(it.body(), StandardCharsets.UTF_8))
                        .containsAnyOf("Many files", "muchos archivos");
            });

            var retries = refused.stream().limit(4).map(HttpResponse::request).toList();
            assertThat(sendAtOnce("retries", retries, home))
                    .extracting(HttpResponse::statusCode)
                    .containsOnly(200);
            assertThat(child.isAlive()).isTrue();
        }
    }

    /** Opens Home every second until all downloads have ended. */
    private List<HttpResponse<byte[]>> sendAtOnce(String name, List<HttpRequest> downloads, HttpRequest home)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        CountDownLatch open = new CountDownLatch(downloads.size());
        var sent = downloads.stream()
                .map(it -> http.sendAsync(it, BodyHandlers.ofByteArray())
                        .whenComplete((response, failure) -> open.countDown()))
                .toList();
        List<Long> millis = new ArrayList<>();
        do {
            long asked = System.nanoTime();
            assertThat(http.send(home, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
            millis.add(millisSince(asked));
        } while (!open.await(1, TimeUnit.SECONDS));
        var responses = sent.stream().map(CompletableFuture::join).toList();
        Collections.sort(millis);
        System.out.printf(
                "%s: %d of %d got the file in %d ms. Home answered %d times: median %d ms, slowest %d ms%n",
                name,
                responses.stream().filter(it -> it.statusCode() == 200).count(),
                responses.size(),
                millisSince(start),
                millis.size(),
                millis.get(millis.size() / 2),
                millis.getLast());
        return responses;
    }

    private static long millisSince(long start) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private Stage submitted() {
        Stage stage = fixture.registered(data -> data.put("opportunity", PROSE));
        while (!fixture.open(stage).isEmpty()) {
            TaskView task = fixture.open(stage).getFirst();
            fixture.work(
                    stage,
                    task,
                    data -> handle.form(task.id())
                            .schema()
                            .allFields()
                            .filter(it -> it.type() == FieldType.TEXTAREA && data.has(it.path()))
                            .forEach(it -> data.put(it.path(), PROSE)));
        }
        return stage;
    }

    private HttpRequest dossier(Stage stage, String language) {
        return HttpRequest.newBuilder(URI.create(server + "/api/initiatives/" + stage.initiative() + "/dossier.pdf"))
                .header(
                        "Authorization",
                        "Bearer " + tokens.create(stage.director()).token())
                .header("Accept-Language", language)
                .timeout(Duration.ofMinutes(5))
                .build();
    }

    private HttpRequest home(UUID person) {
        Cookie session = as.cookie(person);
        return HttpRequest.newBuilder(URI.create(server + "/"))
                .header("Cookie", session.getName() + "=" + session.getValue())
                .timeout(HOME_LIMIT)
                .build();
    }

    private ChildJvm start() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        server = "http://127.0.0.1:" + port;
        String options = Pattern.compile("HITO_JAVA=([^\"]+)")
                .matcher(Files.readString(Path.of("src/packaging/hito.service")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(options).contains("-Xmx1g");
        Stream<String> own = Stream.of(
                "--spring.profiles.active=plain",
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--hito.data-dir=" + folder.resolve("data"));
        Stream<String> database = Stream.of(
                        "datasource.url",
                        "datasource.username",
                        "datasource.password",
                        "flyway.url",
                        "flyway.user",
                        "flyway.password")
                .map(it -> "--spring." + it + "=" + environment.getRequiredProperty("spring." + it));
        return ChildJvm.start(
                List.of((options + " -XX:+ExitOnOutOfMemoryError").split(" ")),
                HitoApplication.class,
                Stream.concat(own, database).toArray(String[]::new));
    }
}
