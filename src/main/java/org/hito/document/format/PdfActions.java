package org.hito.document.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.cos.COSString;

/** Recognises the dictionaries of a PDF that make a viewer run something. */
final class PdfActions {

    private static final Set<String> ACTIVE_TYPES = Set.of("Launch", "RichMedia", "RichMediaExecute");

    /** An XFA form, rich media, and the script of a 3D model. */
    private static final Set<String> ACTIVE_KEYS = Set.of("XFA", "RichMediaContent", "OnInstantiate");

    private static final int MAX_SCRIPT = 1_000;
    private static final String LITERAL =
            "\\s*+(?:-?[\\d.]++|true|false|\"(?:[^\"\\\\\\r\\n]|\\\\.)*+\"|'(?:[^'\\\\\\r\\n]|\\\\.)*+')\\s*+";

    /** What Acrobat writes when a field is given a format, such as {@code AFDate_FormatEx("dd/mm/yyyy");}. */
    private static final Pattern FORMAT_CALLS =
            Pattern.compile("(?:\\s*+AF(?:Date|Time|Number|Percent|Special)_(?:Format|Keystroke)(?:Ex)?\\s*+\\(" + "(?:"
                    + LITERAL + "(?:," + LITERAL + ")*+)?\\)\\s*+;?)*+\\s*+");

    private static final Pattern SCRIPT_ADDRESS = Pattern.compile("\\s*javascript:", Pattern.CASE_INSENSITIVE);

    private PdfActions() {}

    /** Whether it launches a program, or is an XFA form, rich media or a link to a script. */
    static boolean isActive(COSDictionary dictionary) {
        return ACTIVE_TYPES.contains(dictionary.getNameAsString(COSName.S, ""))
                || ACTIVE_TYPES.contains(dictionary.getNameAsString(COSName.SUBTYPE, ""))
                || ACTIVE_KEYS.stream().anyMatch(dictionary::containsKey)
                || (dictionary.getDictionaryObject(COSName.URI) instanceof COSString address
                        && SCRIPT_ADDRESS.matcher(address.getString()).lookingAt());
    }

    /** A font or image that happens to be named JS is no script. */
    static boolean isScript(COSDictionary dictionary) {
        return "JavaScript".equals(dictionary.getNameAsString(COSName.S))
                || dictionary.getItem(COSName.JS) instanceof COSString
                || (dictionary.containsKey(COSName.JS) && dictionary.getCOSName(COSName.S) != null);
    }

    /** Whether a script only calls the viewer's own formats, with literal arguments. */
    static boolean onlyFormats(COSDictionary script, Candidate pdf) throws IOException {
        return source(script.getDictionaryObject(COSName.JS), pdf)
                .filter(it ->
                        it.length() <= MAX_SCRIPT && FORMAT_CALLS.matcher(it).matches())
                .isPresent();
    }

    private static Optional<String> source(COSBase script, Candidate pdf) throws IOException {
        if (!(script instanceof COSStream stream)) {
            return script instanceof COSString text ? Optional.of(text.getString()) : Optional.empty();
        }
        try (InputStream in = Files.newInputStream(PdfStreams.decode(stream, pdf.label(), pdf.inspection()))) {
            byte[] start = in.readNBytes(2 * MAX_SCRIPT);
            return in.read() < 0 ? Optional.of(new COSString(start).getString()) : Optional.empty();
        }
    }
}
