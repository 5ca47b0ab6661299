package org.hito.platform.file;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.InputStreamSource;

/** Validates an uploaded Office or OpenDocument file. It reads the ZIP through its central directory, as office programs do. */
public final class OfficeFileValidator {

    public static final String MACROS = "problem.file-macros";
    public static final String OTHER = "problem.file-content";
    public static final String LOCKED = "problem.file-locked";
    public static final String OLD_FORMAT = "problem.file-old-office";

    /** The usual names of the main parts. */
    public static final String WORKBOOK = "xl/workbook.xml";

    public static final String DOCUMENT = "word/document.xml";
    public static final String SLIDES = "ppt/presentation.xml";

    /** The part that lists the types of the others, and so declares a main part of any other name. */
    public static final String CONTENT_TYPES = "[Content_Types].xml";

    /** The part that identifies an OpenDocument file. */
    public static final String OPEN_DOCUMENT = "content.xml";

    private static final int MAX_ENTRIES = 5_000;
    private static final byte[] START = "PK\u0003\u0004".getBytes(StandardCharsets.ISO_8859_1);
    private static final Map<String, String> MAIN_TYPES =
            Map.of(WORKBOOK, ".sheet.main+xml", DOCUMENT, ".document.main+xml", SLIDES, ".presentation.main+xml");

    /** The start of the format used before 2007, which also wraps newer files that have a password. */
    private static final String OLD_START = "\u00d0\u00cf\u0011\u00e0\u00a1\u00b1\u001a\u00e1";

    private static final String ENCRYPTED_PART =
            new String("EncryptedPackage".getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1);

    /** The macro folders of an OpenDocument file, and the strings that call a macro. */
    private static final List<String> PROGRAMS = List.of("basic/", "scripts/");

    private static final List<String> CALLS = List.of("script:event-listener", "vnd.sun.star.script:");

    /** The overlap between two chunks, so that a string that spans both is found. */
    private static final int LONGEST_CALL = 24;

    private final String fileName;
    private final String main;
    private final long maxUnpacked;
    private boolean found;
    private boolean typed;
    private boolean unreadable;
    private long unpacked;
    private @Nullable String wrong;

    private OfficeFileValidator(String fileName, String main, long maxUnpacked) {
        this.fileName = fileName;
        this.main = main;
        this.maxUnpacked = maxUnpacked;
    }

    /**
     * Returns the message key of the reason to reject the file: it lacks the main part, contains macros or needs a password.
     *
     * @param main the usual name of the part that a package of the expected type must have
     * @param maxUnpacked the limit for all parts together, in bytes
     * @throws TooLarge if it has too many parts or unpacks to more than the limit
     */
    public static Optional<String> rejectionReason(
            String fileName, InputStreamSource content, String main, long maxUnpacked) throws IOException {
        try (InputStream in = content.getInputStream()) {
            if (!Arrays.equals(in.readNBytes(START.length), START)) {
                return Optional.of(reasonForOtherFormat(content));
            }
        }
        if (ZipDirectory.isHuge(content)) {
            throw new TooLarge("problem.file-parts", fileName, MAX_ENTRIES);
        }
        // the directory of a ZIP archive needs random access, which a stream does not offer
        Path copy = Files.createTempFile("hito-upload", ".zip");
        try (FileChannel channel = FileChannel.open(copy, READ, WRITE, DELETE_ON_CLOSE);
                InputStream in = content.getInputStream()) {
            in.transferTo(Channels.newOutputStream(channel));
            return new OfficeFileValidator(fileName, main, maxUnpacked).inspect(channel);
        }
    }

    private static String reasonForOtherFormat(InputStreamSource content) throws IOException {
        try (InputStream in = content.getInputStream()) {
            String block = nextBlock(in);
            if (!block.startsWith(OLD_START)) {
                return OTHER;
            }
            while (!block.isEmpty() && !block.contains(ENCRYPTED_PART)) {
                block = nextBlock(in);
            }
            return block.isEmpty() ? OLD_FORMAT : LOCKED;
        }
    }

    /** The names of parts are aligned to 128 bytes, so none spans two blocks. */
    private static String nextBlock(InputStream in) throws IOException {
        return new String(in.readNBytes(8192), StandardCharsets.ISO_8859_1);
    }

    private Optional<String> inspect(FileChannel archive) {
        try (ZipFile zip = ZipFile.builder().setSeekableByteChannel(archive).get()) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            if (entries.size() > MAX_ENTRIES) {
                throw new TooLarge("problem.file-parts", fileName, MAX_ENTRIES);
            }
            for (ZipArchiveEntry entry : entries) {
                try (InputStream part = zip.getInputStream(entry)) {
                    scan(entry.getName(), part);
                }
                if (wrong != null) {
                    return Optional.of(wrong);
                }
            }
        } catch (IOException | IllegalArgumentException broken) {
            return Optional.of(OTHER);
        }
        return found && typed && !unreadable ? Optional.empty() : Optional.of(OTHER);
    }

    /** Scans one part to its end, within the size limit. */
    private void scan(String name, InputStream part) throws IOException {
        String plain = name.toLowerCase(Locale.ROOT);
        boolean open = main.equals(OPEN_DOCUMENT);
        if (name.contains("..")) {
            wrong = OTHER;
        } else if (plain.endsWith("vbaproject.bin") || open && PROGRAMS.stream().anyMatch(plain::startsWith)) {
            wrong = MACROS;
        }
        found |= name.equals(main);
        typed |= name.equalsIgnoreCase(open ? "META-INF/manifest.xml" : CONTENT_TYPES);
        String mainType = name.equalsIgnoreCase(CONTENT_TYPES) ? MAIN_TYPES.get(main) : null;
        boolean searched = mainType != null || (open && plain.endsWith(".xml"));
        byte[] buffer = new byte[8192];
        String before = "";
        for (int read = part.read(buffer); read >= 0 && wrong == null; read = part.read(buffer)) {
            unpacked += read;
            if (unpacked > maxUnpacked) {
                throw new TooLarge("problem.file-unpacked", fileName, TooLarge.megabytes(maxUnpacked));
            }
            String text = searched ? before + new String(buffer, 0, read, StandardCharsets.ISO_8859_1) : "";
            found |= mainType != null && text.contains(mainType);
            if (open && name.equals(main) && before.isEmpty() && !text.startsWith("<?xml")) {
                // the manifest, which comes later, may say that the part is encrypted
                unreadable = true;
            } else if (text.contains("encryption-data")) {
                wrong = LOCKED;
            } else if (CALLS.stream().anyMatch(text::contains)) {
                wrong = MACROS;
            }
            before = text.substring(Math.max(0, text.length() - LONGEST_CALL));
        }
    }
}
