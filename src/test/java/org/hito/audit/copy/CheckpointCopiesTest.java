package org.hito.audit.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.hito.audit.CheckpointMade;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointCopiesTest {

    @TempDir
    Path data;

    @TempDir
    Path elsewhere;

    @BeforeEach
    void twoCheckpoints() throws IOException {
        Files.createDirectories(data.resolve("checkpoints"));
        Files.writeString(data.resolve("checkpoints/signing.key"), "secret");
        checkpoint(1, "one");
        checkpoint(2, "two");
    }

    @Test
    void folderReceivesMissingCheckpointsButNeverTheKey() throws IOException {
        CheckpointCopies copies = new CheckpointCopies(List.of(elsewhere.toString()));

        send(copies);
        checkpoint(3, "three");
        send(copies);

        assertThat(kept()).isEqualTo(Map.of("00000001.json", "one", "00000002.json", "two", "00000003.json", "three"));
    }

    @Test
    void aFailingTargetIsReportedUntilACopyArrives() throws IOException {
        Path blocked = Files.writeString(elsewhere.resolve("copies"), "a file instead of a folder");
        CheckpointCopies copies = new CheckpointCopies(List.of(blocked.toString()));

        send(copies);
        assertThat(copies.failures()).map(CheckpointCopies.Failure::target).containsExactly(blocked.toString());

        Files.delete(blocked);
        send(copies);
        assertThat(copies.failures()).isEmpty();
    }

    @Test
    void locallyChangedCheckpointDoesNotOverwriteItsCopy() throws IOException {
        CheckpointCopies copies = new CheckpointCopies(List.of(elsewhere.toString()));
        send(copies);

        checkpoint(2, "forged");
        send(copies);

        assertThat(kept()).containsEntry("00000002.json", "two");
    }

    @Test
    void httpTargetReceivesEveryCheckpoint() throws IOException {
        Map<String, String> taken = new ConcurrentSkipListMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/hito/", exchange -> {
            String name = exchange.getRequestURI().getPath().substring("/hito/".length());
            boolean put = exchange.getRequestMethod().equals("PUT");
            if (put) {
                taken.put(name, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            }
            exchange.sendResponseHeaders(put ? 201 : taken.containsKey(name) ? 200 : 404, -1);
            exchange.close();
        });
        String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/hito";
        CheckpointCopies copies = new CheckpointCopies(List.of(address));
        server.start();
        try {
            send(copies);
            checkpoint(3, "three");
            send(copies);
        } finally {
            server.stop(0);
        }
        send(copies);

        assertThat(taken).isEqualTo(Map.of("00000001.json", "one", "00000002.json", "two", "00000003.json", "three"));
    }

    private void send(CheckpointCopies copies) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("checkpoints"))) {
            List<Path> newestFirst = files.filter(it -> it.toString().endsWith(".json"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
            copies.on(new CheckpointMade(newestFirst.size(), Instant.EPOCH, "", newestFirst));
        }
    }

    private void checkpoint(int number, String words) throws IOException {
        Files.writeString(data.resolve("checkpoints/%08d.json".formatted(number)), words);
    }

    private Map<String, String> kept() throws IOException {
        Map<String, String> kept = new TreeMap<>();
        try (Stream<Path> files = Files.list(elsewhere)) {
            for (Path file : files.toList()) {
                kept.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return kept;
    }
}
