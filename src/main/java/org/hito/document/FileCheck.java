package org.hito.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.tika.Tika;
import org.hito.platform.file.FileNames;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.lock.Permits;
import org.hito.platform.problem.BadInput;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;

/**
 * Accepts an uploaded file if its content is of an allowed {@link FileType}, and gives the reason if it is not. It is no
 * virus scanner: a stored file is only ever served as a {@link FileDownload}.
 */
@Component
public class FileCheck {

    /** For the operations that store an upload. */
    public static final String API_DESCRIPTION = "Accepts PDF, images, office files, CSV, TXT, XML, ZIP and EML."
            + " Hito checks the type, and does not scan for viruses.";

    private static final long MAX_UNPACKED = 300L << 20;
    private static final int HEAD = 8192;
    private static final Set<String> OLD_OFFICE = Set.of("doc", "xls", "ppt");

    /** Tika's types for text in any encoding. */
    private static final Set<String> PLAIN = Set.of("text/plain", "application/xml", "application/octet-stream");

    /** Tika's types for text that is a page, a drawing, a script or a document that may have macros. */
    private static final Pattern NOT_DATA = Pattern.compile("html|svg|script|x-(sh|bat|php|perl|python)|ms-word|pdf");

    /** Loaded in the background during startup, because reading its type list takes half a second. */
    private final CompletableFuture<Tika> tika = CompletableFuture.supplyAsync(Tika::new);

    private final Permits openPdfs = new Permits(2);
    private final Duration timeLimit;

    FileCheck() {
        this(UploadedPdf.MAX_TIME);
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
        try {
            Path copy = Files.createTempFile("hito-upload", null);
            MessageDigest digest = DigestUtils.getSha256Digest();
            try (InputStream in = new DigestInputStream(content.getInputStream(), digest);
                    OutputStream out = Files.newOutputStream(copy)) {
                long size = in.transferTo(out);
                if (size == 0) {
                    throw new BadInput("problem.file-empty");
                }
                String name = FileNames.safe(fileName);
                FileType type = check(name, copy);
                return new CheckedFile(
                        FileNames.safe(type.withExtension(name)),
                        type.mediaType,
                        size,
                        HexFormat.of().formatHex(digest.digest()),
                        content);
            } finally {
                Files.delete(copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FileType check(String name, Path file) throws IOException {
        if (FileType.WITH_MACROS.contains(FileType.extension(name))) {
            throw new WrongFileType(OfficeFileValidator.MACROS, name);
        }
        if (OLD_OFFICE.contains(FileType.extension(name))) {
            throw new WrongFileType(OfficeFileValidator.OLD_FORMAT, name);
        }
        String head;
        try (InputStream in = Files.newInputStream(file)) {
            head = new String(in.readNBytes(HEAD), ISO_8859_1);
        }
        Optional<FileType> detected = FileType.ofDetected(detect(head));
        FileType named = FileType.hasExtension(name)
                ? FileType.ofName(name).orElseThrow(() -> new WrongFileType("problem.file-type", name))
                : unnamed(name, file, detected);
        // Phones and messaging apps often use the wrong image extension.
        FileType type = named.image() ? detected.filter(FileType::image).orElse(named) : named;
        if (type.main != null) {
            Optional<String> reason =
                    OfficeFileValidator.rejectionReason(name, new FileSystemResource(file), type.main, MAX_UNPACKED);
            if (reason.isPresent()) {
                throw new WrongFileType(reason.get(), name);
            }
        } else if (type == FileType.ZIP) {
            ZipNames.read(name, file).requireNoProgram();
        } else if (type.text() ? !isText(type, head) : detected.orElse(null) != type) {
            throw new WrongFileType(OfficeFileValidator.OTHER, name);
        } else if (type == FileType.PDF) {
            requireOpens(name, file);
        }
        return type;
    }

    /** The type of a file whose name has no extension. Any script would pass as text, so text needs its extension. */
    private static FileType unnamed(String name, Path file, Optional<FileType> detected) throws IOException {
        FileType type =
                detected.filter(it -> !it.text()).orElseThrow(() -> new WrongFileType("problem.file-type", name));
        return type == FileType.ZIP ? ZipNames.read(name, file).type() : type;
    }

    /** Text may begin like another format, as the address "MZ 4" does. Only a binary format has zero bytes then. */
    private boolean isText(FileType type, String head) {
        // The body of a mail is usually a web page, and a cell may quote one.
        String detected = detect(type == FileType.XML ? head : head.strip().split("\n", 2)[0]);
        return PLAIN.contains(detected)
                || (!head.contains("\0") && !NOT_DATA.matcher(detected).find());
    }

    private String detect(String head) {
        return tika.join().detect(head.getBytes(ISO_8859_1));
    }

    private void requireOpens(String name, Path file) throws IOException {
        try (var _ = openPdfs.take("problem.busy-rendering");
                UploadedPdf pdf = new UploadedPdf(name, file, timeLimit)) {
            pdf.requireOpens();
        }
    }
}
