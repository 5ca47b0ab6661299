package org.hito.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The models and forms of a release, which its fixture keeps in {@code region.zip}. */
public final class RegionArchive {

    private RegionArchive() {}

    /** The files by their path, such as {@code forms/creation/map-cluster.form}. The map can be changed. */
    public static SortedMap<String, byte[]> files(String commit) {
        try {
            byte[] archive = Files.readAllBytes(Path.of("src/test/resources/released", commit, "region.zip"));
            SortedMap<String, byte[]> files = new TreeMap<>(Archives.parts(archive));
            files.keySet().removeIf(name -> name.endsWith("/"));
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(String commit, String file) {
        byte[] content = Objects.requireNonNull(files(commit).get(file), () -> commit + " has no " + file);
        return new String(content, StandardCharsets.UTF_8);
    }

    /** Returns a new folder for {@code hito.models-dir}. */
    public static Path unpack(String commit) throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target/test-data")), "region");
        for (Map.Entry<String, byte[]> file : files(commit).entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
        return folder;
    }
}
