package org.hito.audit;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Appends the head (number and hash of the last entry) of each changed audit stream to a file after every commit. This
 * makes a rewritten audit log detectable until the next signed checkpoint covers those entries. A line is written only
 * after the commit, so every logged head exists in the database. A crash loses at most that line, and the stream's next
 * line covers both. The heads are also held in memory, so deleting lines together with their entries is detected.
 */
@Component
class StreamHeadLog {

    private static final Logger LOG = LoggerFactory.getLogger(StreamHeadLog.class);
    private static final Pattern NAME = Pattern.compile("heads-(\\d+)\\.log");
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d+) ([0-9a-f]{64})");

    /**
     * The entries that a transaction appended to a stream.
     *
     * @param from the previous head
     */
    record Step(String stream, StreamHead from, StreamHead to) {

        Step and(Step next) {
            return new Step(stream, from, next.to);
        }
    }

    private final Path folder;

    /** For each stream, the last head of each consecutive run, which proves the earlier ones. */
    private final Map<String, Set<StreamHead>> remembered = new HashMap<>();

    /** The heads that the next checkpoint covers. */
    private final Map<String, Set<StreamHead>> turned = new HashMap<>();

    /** Not a channel, because an interrupted request would close that for all others. */
    private @Nullable OutputStream open;

    StreamHeadLog(@Value("${hito.data-dir:./data}") Path data) {
        this.folder = CheckpointFiles.folder(data);
    }

    /** A write failure is logged but not thrown: the next checkpoint covers these heads. */
    synchronized void append(Collection<Step> steps) {
        StringBuilder lines = new StringBuilder();
        for (Step it : steps) {
            line(lines, it.stream, it.to);
            remembered(it.stream).remove(it.from);
        }
        write(lines);
    }

    /** Writes heads again whose files are about to be deleted. */
    synchronized void keep(String stream, Map<Long, Set<String>> noted) {
        StringBuilder lines = new StringBuilder();
        noted.forEach((seq, hashes) -> hashes.forEach(it -> line(lines, stream, new StreamHead(seq, it))));
        if (!lines.isEmpty()) {
            write(lines);
        }
    }

    private void line(StringBuilder lines, String stream, StreamHead head) {
        lines.append(stream)
                .append(' ')
                .append(head.seq())
                .append(' ')
                .append(head.hash())
                .append('\n');
        remembered(stream).add(head);
    }

    private Set<StreamHead> remembered(String stream) {
        return remembered.computeIfAbsent(stream, name -> new HashSet<>());
    }

    private void write(StringBuilder lines) {
        try {
            if (open == null) {
                open = next();
            }
            open.write(lines.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.error(
                    "The latest hashes of the audit log could not be saved in {}. Check the folder's permissions and free space",
                    folder,
                    e);
        }
    }

    /** Opens a new file at every start, so that a line truncated by a crash is the last in its file. */
    private OutputStream next() throws IOException {
        Files.createDirectories(folder);
        long last = files().stream().mapToLong(StreamHeadLog::number).max().orElse(0);
        return new FileOutputStream(
                folder.resolve("heads-" + (last + 1) + ".log").toFile(), true);
    }

    /** Rotates the log. Returns the earlier files, to be deleted once a checkpoint covers them. */
    synchronized List<Path> rotate() {
        try {
            if (open != null) {
                open.close();
                open = null;
            }
            remembered.forEach((stream, heads) ->
                    turned.computeIfAbsent(stream, name -> new HashSet<>()).addAll(heads));
            remembered.clear();
            return files();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void drop(List<Path> covered) {
        turned.clear();
        try {
            for (Path file : covered) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds all heads noted so far. */
    void read(SavedStreamHeads savedStreamHeads) {
        synchronized (this) {
            turned.forEach((stream, heads) -> heads.forEach(it -> savedStreamHeads.add(stream, it)));
            remembered.forEach((stream, heads) -> heads.forEach(it -> savedStreamHeads.add(stream, it)));
        }
        try {
            for (Path file : files()) {
                read(file, savedStreamHeads);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(Path file, SavedStreamHeads savedStreamHeads) throws IOException {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.map(LINE::matcher)
                    .filter(Matcher::matches)
                    .forEach(it -> savedStreamHeads.add(
                            it.group(1), new StreamHead(Long.parseLong(it.group(2)), it.group(3))));
        } catch (NoSuchFileException covered) {
            LOG.debug("Skipped the file {}, which a new checkpoint has replaced", file);
        }
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(it -> number(it) > 0).toList();
        }
    }

    private static long number(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(1)) : 0;
    }
}
