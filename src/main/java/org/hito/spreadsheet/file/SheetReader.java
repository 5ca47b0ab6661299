package org.hito.spreadsheet.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.io.IOUtils;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.poi.poifs.filesystem.FileMagic;
import org.attoparser.ParseException;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.ProblemException;
import org.hito.spreadsheet.table.Workbook;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.stereotype.Component;

/** Parses a spreadsheet. The content decides the format, because many programs export text or HTML as {@code .xls}. */
@Component
public class SheetReader {

    static final String BROKEN = "problem.sheet-content";
    static final String MACROS = "problem.sheet-macros";
    static final String LOCKED = "problem.sheet-locked";
    static final String UNSUPPORTED = "problem.sheet-type";

    private static final long MAX_UNPACKED = 64L << 20;
    private static final Map<String, String> REASONS =
            Map.of(OfficeFileValidator.MACROS, MACROS, OfficeFileValidator.LOCKED, LOCKED);
    private static final Pattern MARKUP = Pattern.compile("\\s*+<([?!]|[a-zA-Z][a-zA-Z0-9]*+[\\s>])");
    private static final Pattern HTML_CELL = Pattern.compile("(?i)<t[dh][\\s>]");
    private static final Pattern NOT_A_TABLE = Pattern.compile("MIME-Version:|\\s*+\\[?\\s*+\\{\\s*+\"");
    private static final Pattern WORKBOOK_NAME = Pattern.compile("(?i)\\.(xlsx?|ods)$");
    private static final Pattern TABLE_SYNTAX = Pattern.compile("[<\\r\\n]");
    private static final Pattern BINARY = Pattern.compile("\\x00|^[\\x01-\\x08]");

    /** How much of a text file decides its format, in bytes. */
    static final int HEAD = 250_000;

    private final ParsingMemory memory = new ParsingMemory();

    public ParsingMemory memory() {
        return memory;
    }

    public Workbook open(String name, byte[] content) {
        return open(name, content, new CellBudget());
    }

    /** @param used what the earlier files of the same upload hold */
    public Workbook open(String name, byte[] content, CellBudget used) {
        if (content.length == 0) {
            throw new BadInput("problem.file-empty");
        }
        try (ParsingMemory.Lease lease = memory.lease()) {
            lease.reserve(content.length);
            return read(name, content, new WorkbookBuilder(name, used, it -> lease.reserve(content.length + it)));
        }
    }

    private static Workbook read(String name, byte[] content, WorkbookBuilder book) {
        try {
            switch (FileMagic.valueOf(content)) {
                case OOXML -> readArchive(name, content, book);
                case OLE2 -> XlsParser.parse(name, content, book);
                case BIFF2, BIFF3, BIFF4 -> throw book.rejected(XlsParser.TOO_OLD);
                case PDF, RTF, PNG, JPEG, TIFF -> throw book.rejected(UNSUPPORTED);
                default -> readText(name, content, book);
            }
            return book.build();
        } catch (ProblemException explained) {
            throw explained;
        } catch (IOException | XMLStreamException | ParseException | RuntimeException damaged) {
            // the libraries report damaged input with many kinds of unchecked exception
            LoggerFactory.getLogger(SheetReader.class).debug("Cannot parse a spreadsheet", damaged);
            throw book.rejected(BROKEN);
        }
    }

    /** Cells that were copied from a spreadsheet or typed by hand. */
    public Workbook paste(String text) {
        WorkbookBuilder book = new WorkbookBuilder("");
        CsvParser.parsePasted(text, book.sheet("", false));
        return book.build();
    }

    /** Whether pasted text is the markup of a table, as browsers and office programs put it on the clipboard. */
    public static boolean isHtml(String text) {
        return MARKUP.matcher(text).lookingAt() && HTML_CELL.matcher(text).find();
    }

    /** Tables that were copied as HTML. The text around them was selected too, so each of its lines becomes a row. */
    public Workbook pasteHtml(String html) {
        WorkbookBuilder book = new WorkbookBuilder("");
        try {
            HtmlParser.parse(
                    html.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8, book.sheet("", false), book, true);
        } catch (IOException | ParseException damaged) {
            throw new BadInput("problem.sheet-copied-table");
        }
        return book.build();
    }

    private static void readText(String name, byte[] content, WorkbookBuilder book) throws IOException, ParseException {
        Charset charset = TextEncoding.of(new ByteArrayResource(content));
        String text = head(content, charset);
        boolean strayText = WORKBOOK_NAME.matcher(name).find()
                && !TABLE_SYNTAX.matcher(text.strip()).find();
        if (strayText || BINARY.matcher(text).find() || hasLateZero(content, charset)) {
            throw book.rejected(BROKEN);
        }
        if (NOT_A_TABLE.matcher(text).lookingAt()) {
            throw book.rejected(UNSUPPORTED);
        }
        GridBuilder grid = book.sheet(name, false);
        if (!MARKUP.matcher(text).lookingAt()) {
            CsvParser.stream(
                    text, TextEncoding.reader(new ByteArrayInputStream(content), charset), content.length, grid);
        } else if (!HtmlParser.parse(content, charset, grid, book, false)) {
            throw book.rejected(UNSUPPORTED);
        }
    }

    /** The text that decides the format and the separator. */
    static String head(byte[] content, Charset charset) throws IOException {
        return IOUtils.toString(TextEncoding.reader(new ByteArrayInputStream(content, 0, HEAD), charset));
    }

    /** No text has the character zero, but a damaged copy may end in it. */
    private static boolean hasLateZero(byte[] content, Charset charset) {
        return !charset.name().startsWith("UTF-16") && ArrayUtils.contains(content, (byte) 0);
    }

    private static void readArchive(String name, byte[] content, WorkbookBuilder book)
            throws IOException, XMLStreamException {
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(content))
                .get()) {
            Optional<String> excel = ExcelPackage.workbook(zip);
            String main = excel.orElse(OfficeFileValidator.OPEN_DOCUMENT);
            if (zip.getEntry(main) == null) {
                throw book.rejected(zip.getEntry("encrypted-package") == null ? UNSUPPORTED : LOCKED);
            }
            requireSafe(
                    OfficeFileValidator.rejectionReason(name, new ByteArrayResource(content), main, MAX_UNPACKED),
                    book);
            if (excel.isPresent()) {
                XlsxParser.parse(zip, main, book);
            } else {
                OdsParser.parse(zip, book);
            }
        }
    }

    /** @param reason from {@link OfficeFileValidator#wrong} */
    static void requireSafe(Optional<String> reason, WorkbookBuilder book) {
        if (reason.isPresent()) {
            throw book.rejected(REASONS.getOrDefault(reason.get(), BROKEN));
        }
    }

    static boolean startsLikeSeparatedValues(String head) {
        return !head.isEmpty()
                && !BINARY.matcher(head).find()
                && !NOT_A_TABLE.matcher(head).lookingAt()
                && !MARKUP.matcher(head).lookingAt();
    }
}
