package org.hito.document.format;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.filter.FilterFactory;
import org.jspecify.annotations.Nullable;

/** Decodes the streams of a PDF that hold objects, scripts or attachments. Images and page contents are never decoded. */
final class PdfStreams {

    /** The filters that work in constant memory. */
    private static final Set<COSName> FILTERS = Set.of(
            COSName.FLATE_DECODE,
            COSName.ASCII85_DECODE,
            COSName.ASCII_HEX_DECODE,
            COSName.RUN_LENGTH_DECODE,
            COSName.CRYPT);

    private static final int MAX_FILTERS = 4;

    /** A predictor allocates its rows before it reads any data. */
    private static final int MAX_ROW_BITS = 1 << 20;

    private PdfStreams() {}

    /** Decodes a stream into a temporary file, within the limits of the inspection. */
    static Path decode(COSStream stream, String label, Inspection inspection) throws IOException {
        List<COSBase> filters = list(stream.getFilters());
        if (filters.size() > MAX_FILTERS
                || !FILTERS.containsAll(filters)
                || list(stream.getDictionaryObject(COSName.DP, COSName.DECODE_PARMS)).stream()
                        .anyMatch(PdfStreams::hasHugeRows)) {
            throw new IOException("A stream has an unsupported encoding");
        }
        Path decoded = inspection.unpack(label, out -> {
            try (InputStream in = stream.createRawInputStream()) {
                in.transferTo(out);
            }
        });
        for (int i = 0; i < filters.size(); i++) {
            int index = i;
            try (InputStream in = new BufferedInputStream(Files.newInputStream(decoded))) {
                decoded = inspection.unpack(
                        label,
                        out -> FilterFactory.INSTANCE
                                .getFilter((COSName) filters.get(index))
                                .decode(in, out, stream, index));
            }
        }
        return decoded;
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
                    .filter(it -> it != null)
                    .toList();
        }
        return value == null ? List.of() : List.of(value);
    }
}
