package org.hito.document;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.HitoApplication;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.token.Tokens;
import org.hito.testing.AtDepth;
import org.hito.testing.ChildJvm;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a server with a heap of 256 MB handles parallel uploads and downloads of the largest allowed files. */
@HitoTest
@AtDepth(Depth.THOROUGH)
class LargeFilesIT {

    private static final int PARALLEL = Depth.of(6, 16);
    private static final int EXTRACT_ROWS = Depth.of(25_000, 500_000);

    /** Between the limit of ordinary uploads and that of extracts. */
    private static final int EXTRACT_BYTES = 26_500_000;

    private static final int SIZE = 20 << 20;
    private static final String BOUNDARY = "----large";
    private static final List<String> SMALL_HEAP =
            List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path folder;

    @Autowired
    CreationFixture fixture;

    @Autowired
    Tokens tokens;

    @Autowired
    Environment environment;

    private int port;
    private String bearer = "";

    @Test
    void manyUploadsAndDownloadsAtOnceFitIntoTheHeap() throws Exception {
        Stage stage = fixture.registered();
        bearer = "Bearer " + tokens.create(stage.director()).token();
        Path csv = filled("list.csv", "Nombre;Tipo\n", "\n");
        List<Path> files = List.of(pdf(), csv, docx());
        List<String> hashes = new ArrayList<>();
        for (Path file : files) {
            hashes.add(sha256(Files.newInputStream(file)));
        }

        try (ChildJvm server = start()) {
            server.awaitLine("Hito is ready");
            List<String> ids = inParallel(PARALLEL, i -> {
                HttpResponse<String> stored =
                        upload("/api/documents?initiative=" + stage.initiative(), files.get(i % files.size()));
                assertThat(stored.statusCode()).as(stored.body()).isEqualTo(201);
                return JsonMapper.shared().readTree(stored.body()).path("id").asString();
            });
            List<String> downloaded = inParallel(PARALLEL, i -> download(ids.get(i)));
            assertThat(downloaded)
                    .isEqualTo(IntStream.range(0, PARALLEL)
                            .mapToObj(i -> hashes.get(i % files.size()))
                            .toList());

            // a spreadsheet is parsed in memory, so large ones take turns; this one has too many lines
            assertThat(inParallel(
                            Depth.of(3, 6),
                            i -> upload("/api/actor-imports", csv).statusCode()))
                    .containsOnly(413);
            extractsHaveTheirOwnLimit(stage);
            assertThat(server.isAlive()).isTrue();
        }
    }

    private void extractsHaveTheirOwnLimit(Stage stage) throws IOException, InterruptedException {
        String route = "/api/initiatives/" + stage.initiative() + "/business-base";
        String row = ",Empresa de la regional S.A.S.,ACTIVA,"
                + fixture.initiative(stage).economicActivity() + ",";
        String remark = "x".repeat(Math.max(0, EXTRACT_BYTES / EXTRACT_ROWS - "900000000\n".length() - row.length()));
        Path extract = Files.writeString(
                folder.resolve("extract.csv"), "nit,razon_social,estado_matricula,cod_ciiu_act_econ_pri,nota\n");
        Files.write(
                extract,
                IntStream.range(900_000_000, 900_000_000 + EXTRACT_ROWS)
                        .mapToObj(it -> it + row + remark)
                        .toList(),
                StandardOpenOption.APPEND);

        assertThat(upload(route, extract).body()).contains("\"firms\":" + EXTRACT_ROWS);
        assertThat(upload("/api/actor-imports", extract).body()).containsAnyOf("20 MB", "25 MB");
        Files.write(extract, new byte[10 << 20], StandardOpenOption.APPEND);
        assertThat(upload(route, extract).body()).contains("30 MB");
    }

    private ChildJvm start() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.profiles.active=plain",
                "--hito.max-large-upload=30MB",
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--hito.data-dir=" + folder.resolve("data")));
        for (String setting : List.of(
                "datasource.url",
                "datasource.username",
                "datasource.password",
                "flyway.url",
                "flyway.user",
                "flyway.password")) {
            arguments.add("--spring." + setting + "=" + environment.getRequiredProperty("spring." + setting));
        }
        return ChildJvm.start(SMALL_HEAP, HitoApplication.class, arguments.toArray(String[]::new));
    }

    private HttpResponse<String> upload(String path, Path file) throws IOException, InterruptedException {
        String head = "--%s\r\nContent-Disposition: form-data; name=\"file\"; filename=\"%s\"\r\n\r\n"
                .formatted(BOUNDARY, file.getFileName());
        return http.send(
                request(path)
                        .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                        .POST(BodyPublishers.concat(
                                BodyPublishers.ofString(head),
                                BodyPublishers.ofFile(file),
                                BodyPublishers.ofString("\r\n--" + BOUNDARY + "--\r\n")))
                        .build(),
                BodyHandlers.ofString());
    }

    private String download(String id) throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                http.send(request("/api/documents/" + id).build(), BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return sha256(response.body());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", bearer);
    }

    private interface Call<T> {
        T number(int i) throws Exception;
    }

    private static <T> List<T> inParallel(int count, Call<T> call) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try {
            List<Callable<T>> calls = IntStream.range(0, count)
                    .<Callable<T>>mapToObj(i -> () -> call.number(i))
                    .toList();
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(calls)) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    private Path filled(String name, String start, String end) throws IOException {
        return Files.writeString(folder.resolve(name), start + lines(SIZE - start.length() - end.length()) + end);
    }

    private Path pdf() throws IOException {
        return Files.write(
                folder.resolve("study.pdf"), Pdfs.page("", "/Contents 4 0 R", Pdfs.stream("", lines(SIZE - 1_000))));
    }

    private Path docx() throws IOException {
        Path file = folder.resolve("plan.docx");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry("[Content_Types].xml"));
            zip.putNextEntry(new ZipEntry("word/document.xml"));
            zip.write(lines(SIZE - (64 << 10)).getBytes(US_ASCII));
        }
        return file;
    }

    /** Numbered lines, so that slices in the wrong order change the hash. */
    private static String lines(int length) {
        StringBuilder text = new StringBuilder(length + 100);
        for (int line = 0; text.length() < length; line++) {
            text.append("Empresa de confecciones ").append(line).append(";Empresa\n");
        }
        return text.substring(0, length);
    }

    private static String sha256(InputStream content) throws IOException {
        MessageDigest digest = DigestUtils.getSha256Digest();
        try (InputStream in = new DigestInputStream(content, digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
