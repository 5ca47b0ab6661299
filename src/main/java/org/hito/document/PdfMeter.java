package org.hito.document;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.filter.FilterFactory;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.io.RandomAccessReadBufferedFile;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that PDFBox takes for a file, and stops it at a limit of memory or time. Its parsers look ahead a
 * few times for every value that they create, and no other hook is common to all of them.
 */
final class PdfMeter {

    private static final long MAX_MEMORY = 64L << 20;
    private static final int BYTES_PER_PEEK = 32;

    /** A growing buffer, its copy, and the values that are parsed from it. */
    private static final int BYTES_PER_DECODED_BYTE = 4;

    /** The filters that work in constant memory. Images are never decoded. */
    private static final Set<COSName> FILTERS = Set.of(
            COSName.FLATE_DECODE,
            COSName.ASCII85_DECODE,
            COSName.ASCII_HEX_DECODE,
            COSName.RUN_LENGTH_DECODE,
            COSName.CRYPT);

    /** A predictor allocates its rows before it reads any data. */
    private static final int MAX_ROW_BITS = 1 << 20;

    private final String name;
    private final Duration maxTime;
    private final long start = System.nanoTime();
    private long used;
    private long reads;

    PdfMeter(String name, Duration maxTime) {
        this.name = name;
        this.maxTime = maxTime;
    }

    void charge(long bytes) {
        used += bytes;
        if (used > MAX_MEMORY) {
            throw new TooLarge("problem.file-complex", name);
        }
        if (System.nanoTime() - start >= maxTime.toNanos()) {
            throw new TooLarge("problem.file-slow", name, maxTime.toSeconds());
        }
    }

    private void countRead() {
        if (++reads % (1 << 16) == 0) {
            charge(0);
        }
    }

    RandomAccessRead open(Path file) throws IOException {
        return new RandomAccessReadBufferedFile(file) {
            @Override
            public int peek() throws IOException {
                charge(BYTES_PER_PEEK);
                return super.peek();
            }

            /** The inherited method looks ahead, which would charge for every byte of a search. */
            @Override
            public boolean isEOF() throws IOException {
                return getPosition() >= length();
            }

            @Override
            public int read() throws IOException {
                countRead();
                return super.read();
            }
        };
    }

    RandomAccessRead decode(COSStream stream) throws IOException {
        List<COSBase> filters = list(stream.getFilters());
        if (!FILTERS.containsAll(filters)
                || list(stream.getDictionaryObject(COSName.DP, COSName.DECODE_PARMS)).stream()
                        .anyMatch(PdfMeter::hasHugeRows)) {
            throw new IOException("A stream has an unsupported encoding");
        }
        ByteArrayOutputStream out = new MeteredOutput();
        try (InputStream raw = stream.createRawInputStream()) {
            raw.transferTo(out);
        }
        for (int i = 0; i < filters.size(); i++) {
            InputStream in = new ByteArrayInputStream(out.toByteArray());
            out = new MeteredOutput();
            FilterFactory.INSTANCE.getFilter((COSName) filters.get(i)).decode(in, out, stream, i);
        }
        return new RandomAccessReadBuffer(out.toByteArray()) {
            @Override
            public int peek() throws IOException {
                charge(BYTES_PER_PEEK);
                return super.peek();
            }

            /** The objects of a stream may overlap, so each reading of a byte counts. */
            @Override
            public int read() throws IOException {
                used++;
                countRead();
                return super.read();
            }
        };
    }

    private static boolean hasHugeRows(COSBase parameters) {
        if (!(parameters instanceof COSDictionary row)) {
            return false;
        }
        double bits = (double) row.getInt(COSName.COLUMNS, 1)
                * row.getInt(COSName.COLORS, 1)
                * row.getInt(COSName.BITS_PER_COMPONENT, 8);
        return bits < 1 || bits > MAX_ROW_BITS;
    }

    /** Filters and their parameters are either one value or an array. */
    private static List<COSBase> list(@Nullable COSBase value) {
        if (value instanceof COSArray array) {
            return IntStream.range(0, array.size())
                    .mapToObj(array::getObject)
                    .filter(Objects::nonNull)
                    .toList();
        }
        return value == null ? List.of() : List.of(value);
    }

    private final class MeteredOutput extends ByteArrayOutputStream {

        @Override
        public synchronized void write(int value) {
            charge(BYTES_PER_DECODED_BYTE);
            super.write(value);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            charge((long) length * BYTES_PER_DECODED_BYTE);
            super.write(bytes, offset, length);
        }
    }
}
