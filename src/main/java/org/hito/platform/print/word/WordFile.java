package org.hito.platform.print.word;

import static org.apache.poi.xssf.usermodel.XSSFRelation.NS_WORDPROCESSINGML;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.Date;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.poi.ooxml.POIXMLProperties;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.xmlbeans.XmlCursor;
import org.hito.platform.print.PrintDocument;
import org.hito.platform.print.SharedRenderings;

/** Writes a document as a Word file. The same document always gives the same bytes, and no font is needed. */
public final class WordFile {

    public static final String MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    /** Word 2013 and later. With a lower number, Word opens the file in compatibility mode. */
    private static final String COMPATIBILITY_MODE = "15";

    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    private static final SharedRenderings<PrintDocument> WRITTEN = new SharedRenderings<>();

    private WordFile() {}

    public static byte[] of(PrintDocument document) {
        return WRITTEN.get(document, () -> write(document));
    }

    static byte[] write(PrintDocument document) throws IOException {
        try (XWPFDocument file = new XWPFDocument()) {
            WordStyles.addTo(file, document);
            setProperties(file, document);
            setCompatibilityMode(file);
            new WordTitle(file, document).write();
            new WordBody(file, document).write();
            WordPage.endDocument(file, document);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            file.write(bytes);
            return withFixedTimes(bytes.toByteArray());
        }
    }

    private static void setProperties(XWPFDocument file, PrintDocument document) {
        PrintDocument.Cover cover = document.cover();
        POIXMLProperties.CoreProperties core = file.getProperties().getCoreProperties();
        core.setTitle(WordText.oneLine(document.title()));
        core.setCreator(cover == null ? "" : WordText.oneLine(cover.owner()));
        core.setCreated(Optional.of(Date.from(document.at())));
        core.getUnderlyingProperties().setLanguageProperty(WordStyles.languageTag(document.language()));
        file.getProperties().getExtendedProperties().setApplication("Hito");
    }

    /** POI's reduced schemas have no class for this setting. */
    private static void setCompatibilityMode(XWPFDocument file) {
        try (XmlCursor settings = file.getSettings().getCTSettings().newCursor()) {
            settings.toEndToken();
            settings.beginElement("compat", NS_WORDPROCESSINGML);
            settings.beginElement("compatSetting", NS_WORDPROCESSINGML);
            settings.insertAttributeWithValue("name", NS_WORDPROCESSINGML, "compatibilityMode");
            settings.insertAttributeWithValue("uri", NS_WORDPROCESSINGML, "http://schemas.microsoft.com/office/word");
            settings.insertAttributeWithValue("val", NS_WORDPROCESSINGML, COMPATIBILITY_MODE);
        }
    }

    /** POI stamps each entry of the archive with the machine's time. */
    private static byte[] withFixedTimes(byte[] archive) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(archive.length);
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(archive));
                ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (ZipEntry read = in.getNextEntry(); read != null; read = in.getNextEntry()) {
                ZipEntry written = new ZipEntry(read.getName());
                written.setTimeLocal(ENTRY_TIME);
                out.putNextEntry(written);
                in.transferTo(out);
            }
        }
        return bytes.toByteArray();
    }
}
