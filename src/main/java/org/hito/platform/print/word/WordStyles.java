package org.hito.platform.print.word;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.xmlbeans.XmlException;
import org.apache.xmlbeans.XmlOptions;
import org.hito.platform.print.PrintDocument;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.NumberingDocument;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.StylesDocument;
import org.springframework.core.io.ClassPathResource;

/** Gives a file its styles and bullets, in the document's colour and language. */
final class WordStyles {

    private static final String WHITE = "FFFFFF";
    private static final String GREY = "55595C";

    /** Word chooses its dictionary by language and country. */
    private static final Map<String, String> DEFAULT_COUNTRIES = Map.of("es", "es-CO", "en", "en-US");

    private WordStyles() {}

    static void addTo(XWPFDocument file, PrintDocument document) throws IOException {
        XmlOptions options = new XmlOptions().setLoadStripComments().setLoadStripWhitespace();
        try {
            file.createStyles()
                    .setStyles(StylesDocument.Factory.parse(read("styles.xml", document), options)
                            .getStyles());
            file.createNumbering()
                    .setNumbering(NumberingDocument.Factory.parse(read("numbering.xml", document), options)
                            .getNumbering());
        } catch (XmlException e) {
            throw new IllegalStateException("The styles for Word files are not valid XML", e);
        }
    }

    /** The document's colour as Word writes it, such as {@code 0B5C62}. */
    static String colour(PrintDocument document) {
        return document.colour().substring(1).toUpperCase(Locale.ROOT);
    }

    static String languageTag(Locale language) {
        return DEFAULT_COUNTRIES.getOrDefault(language.toLanguageTag(), language.toLanguageTag());
    }

    private static String read(String name, PrintDocument document) throws IOException {
        boolean onCover = document.cover() != null;
        return new ClassPathResource("word/" + name)
                .getContentAsString(StandardCharsets.UTF_8)
                .replace("{colour}", colour(document))
                .replace("{title}", onCover ? WHITE : colour(document))
                .replace("{subtitle}", onCover ? WHITE : GREY)
                .replace("{language}", languageTag(document.language()));
    }
}
