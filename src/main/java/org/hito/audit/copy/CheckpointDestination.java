package org.hito.audit.copy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;

/**
 * A folder or HTTP endpoint that stores copies of the audit log's signed checkpoint files by name. Existing copies are
 * never overwritten.
 */
interface CheckpointDestination {

    /** @param content the expected content; if it differs, either the copy or the original was changed */
    boolean has(String name, byte[] content) throws IOException, InterruptedException;

    void put(String name, byte[] content) throws IOException, InterruptedException;

    static CheckpointDestination of(String place) {
        return place.startsWith("http://") || place.startsWith("https://")
                ? new HttpEndpoint(place.endsWith("/") ? place : place + "/")
                : new Folder(Path.of(place).toAbsolutePath().normalize());
    }

    record Folder(Path folder) implements CheckpointDestination {

        @Override
        public boolean has(String name, byte[] content) throws IOException {
            Path file = folder.resolve(name);
            if (Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), content)) {
                throw new IOException(name + " is not the same there: one of the two was changed");
            }
            return Files.exists(file);
        }

        @Override
        public void put(String name, byte[] content) throws IOException {
            Files.createDirectories(folder);
            Path draft = Files.createTempFile(folder, ".copy", null);
            Files.write(draft, content);
            Files.move(draft, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public String toString() {
            return folder.toString();
        }
    }

    /** A URL that accepts PUT requests for files, and HEAD requests to check whether they exist. */
    record HttpEndpoint(String base) implements CheckpointDestination {

        private static final Duration PATIENCE = Duration.ofSeconds(20);
        private static final HttpClient HTTP =
                HttpClient.newBuilder().connectTimeout(PATIENCE).build();
        private static final int NOT_FOUND = 404;

        @Override
        public boolean has(String name, byte[] content) throws IOException, InterruptedException {
            int status = send(request(name).method("HEAD", BodyPublishers.noBody()));
            if (status != NOT_FOUND && !isSuccess(status)) {
                throw new IOException("it answers " + status);
            }
            return isSuccess(status);
        }

        @Override
        public void put(String name, byte[] content) throws IOException, InterruptedException {
            int status = send(
                    request(name).header("Content-Type", "application/json").PUT(BodyPublishers.ofByteArray(content)));
            if (!isSuccess(status)) {
                throw new IOException("it answers " + status);
            }
        }

        private HttpRequest.Builder request(String name) {
            return HttpRequest.newBuilder(URI.create(base + name)).timeout(PATIENCE);
        }

        private static int send(HttpRequest.Builder request) throws IOException, InterruptedException {
            HttpResponse<Void> response = HTTP.send(request.build(), BodyHandlers.discarding());
            return response.statusCode();
        }

        private static boolean isSuccess(int status) {
            return status / 100 == 2;
        }

        @Override
        public String toString() {
            return URI.create(base).getHost();
        }
    }
}
