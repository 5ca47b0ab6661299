package org.hito.spreadsheet.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.Grid;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;

/** Reads CSV and XLSX row by row, with the parsers of {@link SheetReader}. Other formats are read in memory, within its limits. */
@Component
public class SheetStreamer {

    private static final int MAX_IN_MEMORY = 20 << 20;
    private static final long MAX_UNPACKED = 2_000L << 20;

    private final SheetReader reader;

    public SheetStreamer(SheetReader reader) {
        this.reader = reader;
    }

    public void read(String name, Resource file, RowHandler handler) {
        WorkbookBuilder book = new WorkbookBuilder(name);
        RowCollector rows = new RowCollector(handler, book);
        try {
            byte[] head = firstBytes(file, SheetReader.HEAD);
            boolean streamed = switch (FileMagic.valueOf(head)) {
                case OOXML -> streamWorkbook(name, file, book, rows);
                case UNKNOWN -> streamText(file, head, rows);
                default -> false;
            };
            if (streamed) {
                rows.flush();
            } else {
                readInMemory(name, file, handler);
            }
        } catch (ProblemException explained) {
            throw explained;
        } catch (IOException | XMLStreamException | RuntimeException damaged) {
            // Logged because the cause can also be a full temporary folder.
            LoggerFactory.getLogger(SheetStreamer.class).info("Cannot read a spreadsheet: {}", damaged.toString());
            throw book.rejected(SheetReader.BROKEN);
        }
    }

    private static boolean streamText(Resource file, byte[] head, RowCollector rows) throws IOException {
        Charset charset = TextEncoding.of(file);
        String start = SheetReader.head(head, charset);
        if (!SheetReader.startsLikeSeparatedValues(start)) {
            return false;
        }
        try (Reader text = TextEncoding.reader(file.getInputStream(), charset)) {
            CsvParser.stream(start, text, file.contentLength() * start.length() / head.length, rows.sheet(false));
        }
        return true;
    }

    private static boolean streamWorkbook(String name, Resource file, WorkbookBuilder book, RowCollector rows)
            throws IOException, XMLStreamException {
        try (FileChannel copy = temporaryFile();
                FileChannel strings = temporaryFile();
                InputStream in = file.getInputStream()) {
            in.transferTo(Channels.newOutputStream(copy));
            try (ZipFile zip = ZipFile.builder().setSeekableByteChannel(copy).get()) {
                String main = ExcelPackage.workbook(zip).orElse(null);
                if (main == null) {
                    return false;
                }
                SheetReader.requireSafe(OfficeFileValidator.rejectionReason(name, file, main, MAX_UNPACKED), book);
                XlsxParser.parse(
                        zip, main, book, new SpooledStrings(strings, book), (sheet, hidden) -> rows.sheet(hidden));
                return true;
            }
        }
    }

    private void readInMemory(String name, Resource file, RowHandler handler) throws IOException {
        if (file.contentLength() > MAX_IN_MEMORY) {
            throw new TooLarge("problem.sheet-not-streamed", name, TooLarge.megabytes(MAX_IN_MEMORY));
        }
        for (Grid grid : reader.open(name, firstBytes(file, MAX_IN_MEMORY)).grids()) {
            if (!grid.hidden()) {
                handler.startSheet();
                grid.rows().forEach(handler::row);
            }
        }
    }

    private static byte[] firstBytes(Resource file, int count) throws IOException {
        try (InputStream in = file.getInputStream()) {
            return in.readNBytes(count);
        }
    }

    private static FileChannel temporaryFile() throws IOException {
        return FileChannel.open(
                Files.createTempFile("hito-upload", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }
}
