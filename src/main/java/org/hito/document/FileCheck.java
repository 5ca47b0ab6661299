package org.hito.document;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.tika.Tika;
import org.hito.platform.BadInput;
import org.hito.platform.Sha256;
import org.hito.platform.file.FileNames;
import org.hito.platform.file.LegacyOfficeDetector;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.file.TextScan;
import org.hito.platform.file.WrongFileType;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;

/**
 * Checks an uploaded file by its content, not by its name, and rejects whatever a browser could run. Every rejection gives its
 * reason. The content is streamed several times and never held in memory.
 */
@Component
public class FileCheck {

    private static final long MAX_UNPACKED = 300L << 20;
    private static final List<String> ACTS = List.of("/JavaScript", "/JS ", "/JS(", "/Launch", "/RichMedia");
    private static final String EMBEDDED = "/EmbeddedFile";
    private static final String TEST_VIRUS = "EICAR-STANDARD-ANTIVIRUS-TEST-FILE";
    private static final String NUL = "\0";
    private static final String HTML = "<html";
    private static final String SCRIPT = "<script";
    private static final List<String> MARKERS = Stream.of(
                    ACTS.stream(),
                    Stream.of(EMBEDDED, TEST_VIRUS, NUL),
                    Stream.of(FileType.values()).flatMap(it -> it.marker().stream()))
            .flatMap(it -> it)
            .toList();

    private static final Set<String> OLD_OFFICE = Set.of("doc", "xls", "ppt");
    private static final Set<String> WITH_MACROS = Set.of("docm", "xlsm", "pptm", "xlsb");

    /** Loaded in the background during startup, because reading its type list takes half a second. */
    private final CompletableFuture<Tika> tika = CompletableFuture.supplyAsync(Tika::new);

    /** @param content must return a new stream on each call */
    public CheckedFile accept(String fileName, InputStreamSource content) {
        MessageDigest digest = Sha256.digest();
        try (InputStream in = new DigestInputStream(content.getInputStream(), digest)) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            if (size == 0) {
                throw new BadInput("problem.file-empty");
            }
            String name = FileNames.safe(fileName);
            FileType type = check(name, content);
            return new CheckedFile(
                    FileNames.safe(type.withExtension(name)),
                    type.mediaType,
                    size,
                    HexFormat.of().formatHex(digest.digest()),
                    content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The type of the file; {@link WrongFileType} if its name is not allowed or its content is something else. */
    FileType check(String name, InputStreamSource content) throws IOException {
        String extension = FileType.extension(name);
        if (WITH_MACROS.contains(extension)) {
            throw new WrongFileType(OfficeFileValidator.MACROS, name);
        }
        if (OLD_OFFICE.contains(extension)) {
            throw new WrongFileType(LegacyOfficeDetector.REFUSED, name);
        }
        TextScan bytes = TextScan.ofBytes(content, MARKERS, List.of(HTML, SCRIPT));
        FileType named = (FileType.hasExtension(name) ? FileType.ofName(name) : detect(bytes))
                .orElseThrow(() -> new WrongFileType("problem.file-type", name));
        FileType type = named.image() ? image(bytes).orElse(named) : named;
        rejectionReason(name, type, content, bytes).ifPresent(reason -> {
            throw new WrongFileType(reason, name);
        });
        return type;
    }

    /** The type of a file whose name has no extension. Any script would pass as plain text, so text is not detected. */
    private Optional<FileType> detect(TextScan bytes) {
        if (bytes.head().startsWith("%PDF-")) {
            return Optional.of(FileType.PDF);
        }
        if (!bytes.head().startsWith("PK")) {
            return image(bytes);
        }
        return Arrays.stream(FileType.values())
                .filter(it -> it.marker().filter(bytes::contains).isPresent())
                .findFirst();
    }

    /** Detects an image's type from its content, because phones and messaging apps often use the wrong image extension. */
    private Optional<FileType> image(TextScan bytes) {
        String detected = tika.join().detect(head(bytes)).replaceFirst("^image/hei[cf].*", FileType.HEIC.mediaType);
        return Arrays.stream(FileType.values())
                .filter(it -> it.image() && it.mediaType.equals(detected))
                .findFirst();
    }

    /** The message key of the reason to reject the file. */
    private Optional<String> rejectionReason(String name, FileType type, InputStreamSource content, TextScan bytes)
            throws IOException {
        if (bytes.contains(TEST_VIRUS)) {
            return Optional.of("problem.file-virus");
        }
        if (type.main != null) {
            return OfficeFileValidator.rejectionReason(name, content, type.main, MAX_UNPACKED);
        }
        if (type == FileType.PDF) {
            return pdf(bytes);
        }
        boolean fits = type.plain() ? text(content, bytes) : image(bytes).isPresent();
        return fits ? Optional.empty() : Optional.of(OfficeFileValidator.OTHER);
    }

    /** A PDF has nothing before its header, no room for another file after its end, and no active content. */
    private Optional<String> pdf(TextScan bytes) {
        boolean whole = bytes.head().startsWith("%PDF-")
                && (bytes.length() < TextScan.TAIL || bytes.tail().contains("%%EOF"))
                && !bytes.contains(HTML)
                && tika.join().detect(head(bytes)).equals(FileType.PDF.mediaType);
        if (!whole) {
            return Optional.of(OfficeFileValidator.OTHER);
        }
        if (ACTS.stream().anyMatch(bytes::contains)) {
            return Optional.of("problem.file-acts");
        }
        return bytes.contains(EMBEDDED) ? Optional.of("problem.file-inside") : Optional.empty();
    }

    /** Text in any encoding. In a legacy encoding, only the absence of control characters shows that it is text. */
    private boolean text(InputStreamSource content, TextScan bytes) throws IOException {
        Optional<TextScan> unicode = unicode(content, bytes);
        TextScan text = unicode.orElse(bytes);
        String detected =
                tika.join().detect(TextEncoding.withoutBom(text.head()).getBytes(StandardCharsets.UTF_8));
        return !text.contains(NUL)
                && (unicode.isPresent() || !bytes.hasControlCharacter())
                && (detected.equals("text/plain") || detected.equals("application/octet-stream"))
                && !text.contains(SCRIPT)
                && !bytes.contains(SCRIPT);
    }

    private static Optional<TextScan> unicode(InputStreamSource content, TextScan bytes) throws IOException {
        try {
            return Optional.of(TextScan.of(
                    content, TextEncoding.decoder(head(bytes), bytes.length()), List.of(NUL), List.of(SCRIPT)));
        } catch (CharacterCodingException notUnicode) {
            return Optional.empty();
        }
    }

    private static byte[] head(TextScan bytes) {
        return bytes.head().getBytes(StandardCharsets.ISO_8859_1);
    }
}
