package org.hito.platform.print;

import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.fontbox.ttf.GlyphData;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.springframework.core.io.ClassPathResource;

/** A font of the PDFs, read on first use. Its glyphs are drawn as shapes, so the system's fonts are never loaded. */
enum BundledFont {
    REGULAR("Figtree-Regular"),
    SEMIBOLD("Figtree-SemiBold"),
    NOTO_SANS("NotoSans-Regular"),
    SYMBOLS("WordSymbols"),
    EMOJI("NotoEmoji-Regular"),
    DROID("DroidSansFallback");

    /** In the order in which {@link org.hito.platform.print.PdfPrinter} tries them. */
    private static final List<BundledFont> FALLBACKS = List.of(NOTO_SANS, SYMBOLS, EMOJI, DROID);

    private static final Map<BundledFont, TrueTypeFont> PARSED = new EnumMap<>(BundledFont.class);
    private static final Map<BundledFont, Map<Integer, Glyph>> GLYPHS = new ConcurrentHashMap<>();

    /** A character at a size of one point, with its origin on the baseline. */
    record Glyph(BundledFont font, java.awt.Shape shape, double advance) {}

    private final String file;

    BundledFont(String file) {
        this.file = file;
    }

    /** Takes a character from this font or from a fallback. One that no font has becomes U+FFFD. */
    Glyph glyph(int character) {
        Glyph known = known().get(character);
        return known == null ? find(this, character) : known;
    }

    byte[] bytes() {
        try {
            return new ClassPathResource("pdf/" + file + ".ttf").getContentAsByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Synchronized, because a parsed font reads its tables lazily from one stream. */
    private static synchronized Glyph find(BundledFont preferred, int character) {
        try {
            for (BundledFont font :
                    Stream.concat(Stream.of(preferred), FALLBACKS.stream()).toList()) {
                int id = font.parsed().getUnicodeCmapLookup().getGlyphId(character);
                if (id > 0) {
                    Glyph glyph = font.read(id);
                    preferred.known().put(character, glyph);
                    return glyph;
                }
            }
            return preferred.glyph(PdfCharacters.REPLACEMENT.codePointAt(0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<Integer, Glyph> known() {
        return GLYPHS.computeIfAbsent(this, font -> new ConcurrentHashMap<>());
    }

    private Glyph read(int id) throws IOException {
        TrueTypeFont font = parsed();
        double unit = 1.0 / font.getUnitsPerEm();
        GlyphData data = font.getGlyph().getGlyph(id);
        java.awt.Shape shape = data == null ? new Path2D.Double() : data.getPath();
        return new Glyph(
                this,
                AffineTransform.getScaleInstance(unit, -unit).createTransformedShape(shape),
                font.getAdvanceWidth(id) * unit);
    }

    private TrueTypeFont parsed() throws IOException {
        TrueTypeFont font = PARSED.get(this);
        if (font == null) {
            font = new TTFParser().parse(new RandomAccessReadBuffer(bytes()));
            PARSED.put(this, font);
        }
        return font;
    }
}
