package org.hito.briefing.pack;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.hito.briefing.pack.PackDocument.Omission;
import org.hito.document.FileDownload;
import org.springframework.http.MediaType;
import org.springframework.util.FileSystemUtils;

/**
 * The temporary files used to build one meeting pack (the PDF for a council session), which keep its documents out of the
 * heap. It also enforces the limits on attachments.
 */
final class PackFiles implements AutoCloseable {

    private static final int MAX_FILE_BYTES = 15 << 20;
    private static final int MAX_FILE_PAGES = 300;
    private static final int MAX_TOTAL_BYTES = 60 << 20;
    private static final int MAX_TOTAL_PAGES = 1000;

    private final Path folder;
    private int attachedBytes;
    private int attachedPages;

    PackFiles() throws IOException {
        folder = Files.createTempDirectory("hito-pack");
    }

    static PDDocument open(Path file) throws IOException {
        return Loader.loadPDF(file.toFile(), IOUtils.createTempFileOnlyStreamCache());
    }

    Path newFile() throws IOException {
        return Files.createTempFile(folder, "part", ".pdf");
    }

    /** Stores a PDF that Hito printed. */
    PdfPart add(String title, byte[] pdf) throws IOException {
        Path file = Files.write(newFile(), pdf);
        try (PDDocument document = open(file)) {
            return new PdfPart(title, file, document.getNumberOfPages());
        }
    }

    /** Stores an uploaded file if it is an intact PDF within the limits. */
    PackDocument attach(FileDownload upload, String path) throws IOException {
        if (!upload.mediaType().equals(MediaType.APPLICATION_PDF_VALUE)) {
            return PackDocument.linked(upload.name(), path, Omission.NOT_PDF);
        }
        if (upload.content().length() > Math.min(MAX_FILE_BYTES, MAX_TOTAL_BYTES - attachedBytes)) {
            return PackDocument.linked(upload.name(), path, Omission.TOO_LARGE);
        }
        Path original = newFile();
        try (OutputStream out = Files.newOutputStream(original)) {
            if (!upload.content().writeVerified(upload.sha256(), out)) {
                return PackDocument.linked(upload.name(), path, Omission.CHANGED);
            }
        }
        PackDocument document = rewrite(upload, path, original, newFile());
        Files.delete(original);
        return document;
    }

    /** Rewriting reads every object, so a damaged file fails here and not while the pack is bound. */
    private PackDocument rewrite(FileDownload upload, String path, Path original, Path copy) {
        try (PDDocument document = open(original)) {
            if (document.isEncrypted()) {
                return PackDocument.linked(upload.name(), path, Omission.ENCRYPTED);
            }
            int pages = document.getNumberOfPages();
            if (pages > Math.min(MAX_FILE_PAGES, MAX_TOTAL_PAGES - attachedPages)) {
                return PackDocument.linked(upload.name(), path, Omission.TOO_LARGE);
            }
            if (PdfAppearances.areIncomplete(document)) {
                return PackDocument.linked(upload.name(), path, Omission.FILLED_IN);
            }
            PdfSanitiser.copy(document, copy);
            attachedBytes += upload.content().length();
            attachedPages += pages;
            return PackDocument.included(new PdfPart(upload.name(), copy, pages), path);
        } catch (InvalidPasswordException e) {
            return PackDocument.linked(upload.name(), path, Omission.ENCRYPTED);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // PDFBox reports malformed and too deeply nested files in all three ways.
            return PackDocument.linked(upload.name(), path, Omission.UNREADABLE);
        }
    }

    @Override
    public void close() throws IOException {
        FileSystemUtils.deleteRecursively(folder);
    }
}
