package org.hito.briefing.pack;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.hito.briefing.pack.PackDocument.Omission;
import org.hito.document.FileDownload;
import org.hito.document.UploadedPdf;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.TooLarge;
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
    private long attachedBytes;
    private int attachedPages;

    /** Binding holds the objects of all documents at once, so they share one limit. */
    private long freeMemory = 64L << 20;

    PackFiles() throws IOException {
        folder = Files.createTempDirectory("hito-pack");
    }

    /** Only for a file that Hito has written. */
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
        PackDocument document = rewrite(upload.name(), path, original);
        Files.delete(original);
        return document;
    }

    /** Rewriting reads every object, so a damaged file fails here and not while the pack is bound. */
    PackDocument rewrite(String name, String path, Path original) throws IOException {
        Path copy = newFile();
        try (UploadedPdf pdf = new UploadedPdf(name, original, UploadedPdf.MAX_TIME)) {
            PDDocument document = pdf.parse();
            if (document.isEncrypted()) {
                return PackDocument.linked(name, path, Omission.ENCRYPTED);
            }
            int pages = document.getNumberOfPages();
            if (pages > Math.min(MAX_FILE_PAGES, MAX_TOTAL_PAGES - attachedPages)) {
                return PackDocument.linked(name, path, Omission.TOO_LARGE);
            }
            if (PdfAppearances.areIncomplete(document)) {
                return PackDocument.linked(name, path, Omission.FILLED_IN);
            }
            long memory = PdfSanitiser.copy(document, copy);
            if (memory > freeMemory) {
                return PackDocument.linked(name, path, Omission.TOO_LARGE);
            }
            if (pdf.isDamaged()) {
                return PackDocument.linked(name, path, Omission.UNREADABLE);
            }
            attachedBytes += Files.size(original);
            attachedPages += pages;
            freeMemory -= memory;
            return PackDocument.included(new PdfPart(name, copy, pages), path);
        } catch (WrongFileType locked) {
            return PackDocument.linked(name, path, Omission.ENCRYPTED);
        } catch (TooLarge e) {
            return PackDocument.linked(name, path, Omission.TOO_LARGE);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // PDFBox reports malformed and too deeply nested files in all three ways.
            return PackDocument.linked(name, path, Omission.UNREADABLE);
        }
    }

    @Override
    public void close() throws IOException {
        FileSystemUtils.deleteRecursively(folder);
    }
}
