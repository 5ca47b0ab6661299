package org.hito.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.hito.HitoApplication;

/** A fingerprint of the inputs of a cached result. It changes with the code, the libraries or the date. */
final class BuildFingerprint {

    private final MessageDigest digest;

    BuildFingerprint() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    BuildFingerprint and(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update((bytes.length + ":").getBytes(StandardCharsets.UTF_8));
        digest.update(bytes);
        return this;
    }

    /** Adds the content of all files below the folder: classes, models, forms, migrations and texts. */
    BuildFingerprint and(Path folder) {
        try (Stream<Path> found = Files.walk(folder)) {
            List<Path> files = found.filter(Files::isRegularFile).sorted().toList();
            for (Path file : files) {
                and(folder.relativize(file) + " " + Files.size(file));
                digest.update(Files.readAllBytes(file));
            }
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without the browser driver, which only Failsafe has, so that both test levels get the same result. */
    BuildFingerprint andLibraries() {
        return and(Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty() && !entry.contains("driver-bundle"))
                .sorted()
                .toList()
                .toString());
    }

    static Path mainClasses() {
        return path(HitoApplication.class.getProtectionDomain().getCodeSource().getLocation());
    }

    static Path path(URL location) {
        return Path.of(URI.create(location.toString()));
    }

    String hex() {
        return HexFormat.of().formatHex(digest.digest());
    }
}
