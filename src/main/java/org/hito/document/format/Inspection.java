package org.hito.document.format;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** The limits and temporary files that the checks of one upload and of all files inside it share. */
public final class Inspection implements AutoCloseable {

    public static final long MAX_UNPACKED = 300L << 20;
    public static final long MAX_PART_SIZE = 20L << 20;
    public static final int MAX_PARTS = 1_000;
    public static final int MAX_DEPTH = 5;
    public static final Duration MAX_TIME = Duration.ofSeconds(30);

    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    /** Writes decoded content. */
    interface Decoder {
        void writeTo(OutputStream out) throws IOException;
    }

    private final String fileName;
    private final Semaphore memory;
    private final Duration time;
    private long deadline;
    private long unpacked;
    private int parts;
    private int files;
    private boolean holdsMemory;
    private @Nullable Path folder;

    /** @param memory shared by all uploads; a check holds a permit while it needs more than a few megabytes */
    public Inspection(String fileName, Semaphore memory, Duration time) {
        this.fileName = fileName;
        this.memory = memory;
        this.time = time;
        this.deadline = System.nanoTime() + time.toNanos();
    }

    void requireTime() {
        if (System.nanoTime() - deadline >= 0) {
            throw new TooLarge("problem.file-slow", fileName, time.toSeconds());
        }
    }

    /** Counts a file, folder or mail section inside the upload. */
    void countPart() {
        requireTime();
        if (++parts > MAX_PARTS) {
            throw tooManyParts();
        }
    }

    void requireDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new TooLarge("problem.file-nested", fileName, MAX_DEPTH);
        }
    }

    TooLarge tooManyParts() {
        return new TooLarge("problem.file-too-many-inside", fileName, MAX_PARTS);
    }

    /** Waits until no other upload needs much memory. The wait does not count against the time limit. */
    void reserveMemory() {
        if (holdsMemory) {
            return;
        }
        long start = System.nanoTime();
        try {
            holdsMemory = memory.tryAcquire(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        if (!holdsMemory) {
            throw StateConflict.harmless("problem.file-busy");
        }
        deadline += System.nanoTime() - start;
    }

    /** Decodes a part into a temporary file, and stops at the first byte beyond a limit. */
    Path unpack(String name, Decoder decoder) throws IOException {
        Path file = newFile();
        try (OutputStream out = new LimitedOutput(name, file)) {
            decoder.writeTo(out);
        }
        return file;
    }

    /** A path in a folder that is deleted when the inspection ends. */
    Path newFile() {
        try {
            if (folder == null) {
                folder = Files.createTempDirectory("hito-upload");
            }
            return folder.resolve("part-" + ++files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (holdsMemory) {
            memory.release();
            holdsMemory = false;
        }
        FileSystemUtils.deleteRecursively(folder);
    }

    /** Its write errors are unchecked, so that a full disk is not mistaken for a damaged upload. */
    private final class LimitedOutput extends OutputStream {

        private final String name;
        private final OutputStream out;
        private long size;

        LimitedOutput(String name, Path file) throws IOException {
            this.name = name;
            this.out = new BufferedOutputStream(Files.newOutputStream(file));
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            requireTime();
            size += length;
            unpacked += length;
            if (size > MAX_PART_SIZE) {
                throw new TooLarge("problem.file-part-size", name, TooLarge.megabytes(MAX_PART_SIZE));
            }
            if (unpacked > MAX_UNPACKED) {
                throw new TooLarge("problem.file-unpacked", fileName, TooLarge.megabytes(MAX_UNPACKED));
            }
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            try {
                out.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
