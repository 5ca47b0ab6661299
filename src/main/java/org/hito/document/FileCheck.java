package org.hito.document;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.tika.Tika;
import org.hito.document.format.Candidate;
import org.hito.document.format.Inspection;
import org.hito.document.format.MailCheck;
import org.hito.document.format.PdfCheck;
import org.hito.document.format.XmlCheck;
import org.hito.document.format.ZipCheck;
import org.hito.platform.file.FileNames;
import org.hito.platform.file.LegacyOfficeDetector;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.file.TextScan;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.BadInput;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;

/**
 * Checks an uploaded file, and every file inside it, by its content and not by its name. It rejects whatever a browser or
 * viewer could run, and every rejection gives its reason. The content is streamed several times and never held in memory.
 */
@Component
public class FileCheck {

    /** For the operations that store an upload. */
    public static final String API_DESCRIPTION = "Accepts PDF, images, office files, CSV, TXT, XML, ZIP and EML."
            + " Every file inside another passes the same check.";

    /** The bytes that suggest a program in a PDF that cannot be parsed. */
    private static final List<String> ACTS = List.of("/JavaScript", "/JS ", "/JS(", "/Launch", "/RichMedia");

    private static final String NUL = "\0";
    private static final String HTML = "<html";
    private static final String SCRIPT = "<script";
    private static final List<String> MARKERS = Stream.of(
                    ACTS.stream(),
                    Stream.of(Candidate.TEST_VIRUS, NUL),
                    Stream.of(FileType.values()).flatMap(it -> it.marker().stream()))
            .flatMap(it -> it)
            .toList();

    private static final Set<String> OLD_OFFICE = Set.of("doc", "xls", "ppt");
    private static final Set<String> WITH_MACROS = Set.of("docm", "xlsm", "pptm", "xlsb");

    /** Loaded in the background during startup, because reading its type list takes half a second. */
    private final CompletableFuture<Tika> tika = CompletableFuture.supplyAsync(Tika::new);

    private final Semaphore memory = new Semaphore(1, true);
    private final Duration timeLimit;

    FileCheck() {
        this(Inspection.MAX_TIME);
    }

    FileCheck(Duration timeLimit) {
        this.timeLimit = timeLimit;
    }

    /**
     * Throws {@link WrongFileType} if the name is not allowed or the content is something else.
     *
     * @param content must return a new stream on each call
     */
    public CheckedFile accept(String fileName, InputStreamSource content) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        try (InputStream in = new DigestInputStream(content.getInputStream(), digest)) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            if (size == 0) {
                throw new BadInput("problem.file-empty");
            }
            String name = FileNames.safe(fileName);
            try (Inspection inspection = new Inspection(name, memory, timeLimit)) {
                FileType type = check(Candidate.uploaded(name, content, inspection));
                return new CheckedFile(
                        FileNames.safe(type.withExtension(name)),
                        type.mediaType,
                        size,
                        HexFormat.of().formatHex(digest.digest()),
                        content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FileType check(Candidate file) throws IOException {
        String extension = FileType.extension(file.name());
        if (WITH_MACROS.contains(extension)) {
            throw file.refused(OfficeFileValidator.MACROS);
        }
        if (OLD_OFFICE.contains(extension)) {
            throw file.refused(LegacyOfficeDetector.REFUSED);
        }
        TextScan bytes = TextScan.ofBytes(file.content(), MARKERS, List.of(HTML, SCRIPT));
        FileType named = (FileType.hasExtension(file.name()) ? FileType.ofName(file.name()) : detect(bytes))
                .orElseThrow(() -> file.refused("problem.file-type"));
        FileType type = named.image() ? image(bytes).orElse(named) : named;
        if (bytes.contains(Candidate.TEST_VIRUS)) {
            throw file.refused("problem.file-virus");
        }
        if (type != FileType.PDF) {
            requireContent(file, type, bytes);
        } else if (!PdfCheck.inspect(file, bytes, this::check)) {
            throw unparsed(file, bytes);
        }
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
                .findFirst()
                .or(() -> Optional.of(FileType.ZIP));
    }

    /** Detects an image's type from its content, because phones and messaging apps often use the wrong image extension. */
    private Optional<FileType> image(TextScan bytes) {
        String detected = tika.join().detect(head(bytes)).replaceFirst("^image/hei[cf].*", FileType.HEIC.mediaType);
        return Arrays.stream(FileType.values())
                .filter(it -> it.image() && it.mediaType.equals(detected))
                .findFirst();
    }

    private void requireContent(Candidate file, FileType type, TextScan bytes) throws IOException {
        if (type.main != null) {
            Optional<String> reason = OfficeFileValidator.rejectionReason(
                    file.label(), file.content(), type.main, Inspection.MAX_UNPACKED);
            if (reason.isPresent()) {
                throw file.refused(reason.get());
            }
        } else if (type == FileType.ZIP) {
            ZipCheck.require(file, this::check);
        } else if (type == FileType.MAIL) {
            MailCheck.require(file, bytes, this::check);
        } else if (type == FileType.XML) {
            XmlCheck.require(file);
        } else if (type.image() ? image(bytes).isEmpty() : !text(file.content(), bytes)) {
            throw file.damaged();
        }
    }

    /** A PDF that cannot be parsed is always rejected. Its raw bytes give the reason. */
    private static WrongFileType unparsed(Candidate pdf, TextScan bytes) {
        return ACTS.stream().anyMatch(bytes::contains) ? pdf.refused(PdfCheck.PROGRAM) : pdf.damaged();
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
