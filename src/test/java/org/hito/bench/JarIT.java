package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Starts the packaged jar, directly and through the start script of the service, in a folder with an accent and a space. */
@AtDepth(Depth.CI)
class JarIT {

    private static final Pattern STYLE = Pattern.compile("<link [^>]*href=\"([^\"]+\\.css[^\"]*)\"");

    private static Path folder;
    private static Path jar;

    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeAll
    static void install(@TempDir Path temporary) throws IOException {
        folder = Files.createDirectory(temporary.resolve("Cámara de Comercio"));
        jar = Files.copy(Server.JAR, folder.resolve("hito.jar"));
    }

    @Test
    void emptyInstallationStartsAndPointsToTheFirstAdministratorPage() throws IOException, InterruptedException {
        Path data = folder.resolve("data");
        Path models = folder.resolve("modelos de la región");
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/region"), models);
        List<String> settings = List.of("--spring.profiles.active=own", "--hito.models-dir=" + models);
        try (Server server =
                Depth.isThorough() ? Server.jar(jar, data, settings) : Server.quickJar(jar, data, settings)) {
            HttpResponse<String> page = get(server, "/first-administrator", "es");
            assertThat(page.statusCode()).isEqualTo(200);
            assertThat(page.body()).contains("first-administrator.token").doesNotContain("??");
            Matcher style = STYLE.matcher(page.body());
            assertThat(style.find()).isTrue();
            assertThat(get(server, style.group(1), "es").body()).contains("--");
            assertThat(get(server, "/first-administrator", "en").body()).contains("First administrator");
            assertThat(get(server, "/actuator/health", "en").body()).contains("UP");
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(folder.resolve("data.log"))
                            .content()
                            .containsSubsequence(
                                    "Create the first administrator at /first-administrator", "Hito is ready"));
        }
        assertThat(data.resolve("postgres/data/PG_VERSION")).exists();
    }

    @Test
    void itsLicenceNoticesNameEveryLibraryInIt() throws IOException {
        try (JarFile content = new JarFile(jar.toFile())) {
            byte[] notices = content.getInputStream(content.getEntry("META-INF/THIRD-PARTY-NOTICES.txt"))
                    .readAllBytes();
            List<String> named = Pattern.compile("=\n[^ \n]+:(\\S+) (\\S+)\n")
                    .matcher(new String(notices, StandardCharsets.UTF_8))
                    .results()
                    .map(it -> it.group(1) + "-" + it.group(2))
                    .toList();
            // The plugin that builds the jar adds jarmode-tools, a part of Spring Boot.
            assertThat(content.stream()
                            .map(JarEntry::getName)
                            .filter(it -> it.matches("BOOT-INF/lib/.+") && !it.contains("spring-boot-jarmode-tools")))
                    .isNotEmpty()
                    .allMatch(library -> named.stream().anyMatch(library::contains));
        }
    }

    @Test
    void theStartScriptUnpacksItAndReusesItsClassArchive() throws IOException, InterruptedException {
        Path ready = folder.resolve("ready");
        Path output = folder.resolve("output.txt");
        ProcessBuilder script = new ProcessBuilder("sh", Server.START.toString(), "--version")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        script.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "HITO_JAR",
                        jar.toString(),
                        "HITO_READY",
                        ready.toString(),
                        // with -Xshare:on, the JVM fails if it cannot use the archive
                        "HITO_JAVA",
                        "-Xshare:on -XX:TieredStopAtLevel=1"));
        // the first run has no locale, as under cron
        script.environment().keySet().removeIf(it -> it.equals("LANG") || it.startsWith("LC_"));
        Set<FileTime> archived = new HashSet<>();
        for (int run = 0; run < 2; run++) {
            Process process = script.start();
            try {
                assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            } finally {
                process.destroyForcibly();
            }
            assertThat(output).content().startsWith("Hito ").doesNotContain("takes longer", "[cds]");
            assertThat(process.exitValue()).isZero();
            assertThat(ready.resolve("classes.jsa")).isNotEmptyFile();
            archived.add(Files.getLastModifiedTime(ready.resolve("classes.jsa")));
            // the second has one that is not installed, as SSH can pass it
            script.environment().put("LANG", "es_XX.UTF-8");
        }
        assertThat(archived).as("the archive is written once").hasSize(1);
    }

    /** The first run unpacks the jar and archives its classes. The second one starts from that archive. */
    @Test
    @AtDepth(Depth.THOROUGH)
    void serviceStartsTwiceWithItsClassArchive() throws IOException, InterruptedException {
        Path data = folder.resolve("served");
        Path ready = folder.resolve("served-ready");
        for (int run = 0; run < 2; run++) {
            try (Server server = Server.service(jar, ready, data, List.of("--spring.profiles.active=own"))) {
                assertThat(get(server, "/actuator/health", "en").body()).contains("UP");
            }
            assertThat(ready.resolve("classes.jsa")).isNotEmptyFile();
        }
        assertThat(data.resolveSibling("served.log")).content().doesNotContain("takes longer", "[cds]");
    }

    private HttpResponse<String> get(Server server, String path, String language)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port + path))
                        .header("Accept", "text/html, */*")
                        .header("Accept-Language", language)
                        .build(),
                BodyHandlers.ofString());
    }
}
