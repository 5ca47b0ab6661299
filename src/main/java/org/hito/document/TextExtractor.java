package org.hito.document;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.io.IOUtils;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackageAccess;
import org.apache.poi.sl.extractor.SlideShowExtractor;
import org.apache.poi.xslf.usermodel.XMLSlideShow;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.hito.document.FileText.State;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.problem.TooLarge;
import org.springframework.core.io.FileSystemResource;

/** Reads the text of one PDF, Word, PowerPoint or text file, within limits of size and time. */
final class TextExtractor {

    static final Set<FileType> TYPES = Set.of(FileType.PDF, FileType.DOCX, FileType.PPTX, FileType.TEXT);
    static final int MAX_CHARACTERS = 1_000_000;

    private static final Duration MAX_TIME = Duration.ofSeconds(60);

    /** POI holds a file's XML in memory, at many times its size. */
    private static final long MAX_XML_BYTES = 10L << 20;

    /** About a page, ending with a line, or else with a word. */
    private static final Pattern PIECE = Pattern.compile("(?s).{1,3000}\\z|.{1500,3000}\\n|.{1,3000}\\s|.{1,3000}");

    private static final Pattern HYPHENATED = Pattern.compile("(?<=\\p{L})[-\\u00ad]\\h*\\R\\s*(?=\\p{Ll})");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cs}\\u00ad&&[^\\n\\t]]");

    private static final Pattern NOTE_MARK = Pattern.compile("\\[(foot|end)noteRef:\\d+]");

    private final Path file;
    private final long start = System.nanoTime();
    private final List<String> pages = new ArrayList<>();
    private int characters;
    private boolean partial;

    private TextExtractor(Path file) {
        this.file = file;
    }

    /** Of a damaged file, it keeps the pages before the damage. */
    static FileText read(FileType type, Path file) {
        TextExtractor extractor = new TextExtractor(file);
        try {
            switch (type) {
                case PDF -> extractor.readPdf();
                case TEXT -> extractor.readPlain();
                default -> extractor.readOffice(type);
            }
        } catch (IOException | InvalidFormatException | RuntimeException | StackOverflowError | LinkageError _) {
            // The libraries report damaged files in all these ways.
            extractor.partial = true;
        }
        return extractor.pages.stream().allMatch(String::isEmpty)
                ? FileText.without(extractor.partial ? State.FAILED : State.EMPTY)
                : new FileText(extractor.partial ? State.PARTIAL : State.READ, extractor.pages);
    }

    /** The limit of memory counts all that was parsed, so a long file is opened again where it reached the limit. */
    private void readPdf() throws IOException {
        int before = pages.size();
        try (UploadedPdf parser = new UploadedPdf("", file, MAX_TIME.minusNanos(System.nanoTime() - start))) {
            PDDocument pdf = parser.parse();
            PDFTextStripper stripper = new PDFTextStripper();
            stripper.setParagraphEnd("\f");
            while (pages.size() < pdf.getNumberOfPages() && !partial) {
                stripper.setStartPage(pages.size() + 1);
                stripper.setEndPage(pages.size() + 1);
                String lines = HYPHENATED.matcher(stripper.getText(pdf)).replaceAll("");
                add(lines.replaceAll("[ \\r\\n]+", " ").replace('\f', '\n'));
            }
        } catch (TooLarge _) {
            if (pages.size() > before) {
                readPdf();
            } else {
                partial = true;
            }
        }
    }

    private void readPlain() throws IOException {
        try (InputStream in = Files.newInputStream(file);
                Reader text = TextEncoding.reader(in, TextEncoding.of(new FileSystemResource(file)))) {
            char[] first = new char[MAX_CHARACTERS + 1];
            addInPieces(new String(first, 0, IOUtils.read(text, first)));
        }
    }

    private void readOffice(FileType type) throws IOException, InvalidFormatException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            partial = zip.stream()
                            .filter(it -> it.getName().endsWith(".xml"))
                            .mapToLong(ZipEntry::getSize)
                            .sum()
                    > MAX_XML_BYTES;
        }
        if (partial) {
            return;
        }
        OPCPackage office = OPCPackage.open(file.toFile(), PackageAccess.READ);
        try {
            if (type == FileType.DOCX) {
                addInPieces(NOTE_MARK
                        .matcher(new XWPFWordExtractor(new XWPFDocument(office)).getText())
                        .replaceAll(""));
            } else {
                XMLSlideShow show = new XMLSlideShow(office);
                var slides = new SlideShowExtractor<>(show);
                slides.setNotesByDefault(true);
                show.getSlides().forEach(it -> add(slides.getText(it)));
            }
        } finally {
            office.revert();
        }
    }

    private void addInPieces(String text) {
        PIECE.matcher(text).results().forEach(it -> add(it.group()));
    }

    private void add(String page) {
        if (!partial) {
            int length = Math.min(page.length(), MAX_CHARACTERS - characters);
            partial = length < page.length();
            characters += length;
            pages.add(CONTROL.matcher(page.substring(0, length)).replaceAll("").strip());
        }
    }
}
