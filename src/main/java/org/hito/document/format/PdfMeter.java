package org.hito.document.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessReadBufferedFile;

/**
 * Limits the memory and time that PDFBox spends on a file, by metering what its parsers read. They look ahead a few
 * times for every value that they create, so those steps measure the heap. PDFBox offers no other hook that all of its
 * parsers pass.
 */
final class PdfMeter {

    /** About 50 MB of the smallest values. */
    private static final int MAX_STEPS = 1_500_000;

    private static final int MANY_STEPS = 100_000;

    /** So many bytes without a step may be one long string. */
    private static final int MANY_BYTES = 1 << 20;

    private final Candidate pdf;
    private final Set<RandomAccessRead> openFiles = new HashSet<>();
    private int steps;
    private int bytesSinceStep;
    private long bytes;

    PdfMeter(Candidate pdf) {
        this.pdf = pdf;
    }

    /** Opens the PDF or one of its decoded streams. */
    RandomAccessRead open(Path file) throws IOException {
        RandomAccessRead metered = new MeteredFile(file);
        openFiles.add(metered);
        return metered;
    }

    /** Starts to count anew, because the values read so far are no longer held. */
    void restart() {
        pdf.inspection().requireTime();
        steps = 0;
    }

    void close() {
        List.copyOf(openFiles).forEach(IOUtils::closeQuietly);
        forgetNames();
    }

    /** PDFBox keeps every name that it has ever read in a static cache. Names in use stay valid without it. */
    @SuppressWarnings("deprecation")
    private static void forgetNames() {
        COSName.clearResources();
    }

    private final class MeteredFile extends RandomAccessReadBufferedFile {

        MeteredFile(Path file) throws IOException {
            super(file);
        }

        @Override
        public int peek() throws IOException {
            bytesSinceStep = 0;
            if (++steps == MANY_STEPS) {
                pdf.inspection().reserveMemory();
            }
            if (steps > MAX_STEPS) {
                throw pdf.tooComplex();
            }
            return super.peek();
        }

        /** The inherited method looks ahead, which would count every byte of a search as a step. */
        @Override
        public boolean isEOF() throws IOException {
            return getPosition() >= length();
        }

        @Override
        public int read() throws IOException {
            if (++bytesSinceStep == MANY_BYTES) {
                pdf.inspection().reserveMemory();
            }
            if (++bytes % MANY_BYTES == 0) {
                pdf.inspection().requireTime();
                forgetNames();
            }
            return super.read();
        }

        @Override
        public void close() throws IOException {
            openFiles.remove(this);
            super.close();
        }
    }
}
