package org.hito.platform.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.springframework.core.io.Resource;

/** Decodes a text file. What is neither UTF-16 nor valid UTF-8 is Windows-1252. ADR 0 says why no library decides this. */
public final class TextEncoding {

    private static final Map<Integer, Charset> MARKS =
            Map.of(0xfffe, StandardCharsets.UTF_16LE, 0xfeff, StandardCharsets.UTF_16BE);

    private static final Charset WINDOWS = Charset.forName("windows-1252");

    /** The characters from 0x80. Unlike Java, Windows keeps the five unassigned bytes, which a cell in UTF-8 needs for its repair. */
    private static final String BEYOND_LATIN_1 = "€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ";

    private TextEncoding() {}

    /** Reads the whole file, because its first accent may come late. */
    public static Charset of(Resource file) throws IOException {
        CharsetDecoder unicode;
        try (InputStream in = file.getInputStream()) {
            unicode = decoder(in.readNBytes(2), file.contentLength());
        }
        try (Reader text = new InputStreamReader(file.getInputStream(), unicode)) {
            text.transferTo(Writer.nullWriter());
            return unicode.charset();
        } catch (CharacterCodingException notUnicode) {
            return WINDOWS;
        }
    }

    /** The text without its byte order mark. */
    public static Reader reader(InputStream in, Charset charset) throws IOException {
        InputStream unmarked = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        if (!charset.equals(WINDOWS)) {
            return new InputStreamReader(unmarked, charset);
        }
        return new InputStreamReader(unmarked, StandardCharsets.ISO_8859_1) {
            @Override
            public int read(char[] text, int offset, int length) throws IOException {
                int read = super.read(text, offset, length);
                for (int i = offset; i < offset + read; i++) {
                    if (text[i] >= 0x80 && text[i] < 0xa0) {
                        text[i] = BEYOND_LATIN_1.charAt(text[i] - 0x80);
                    }
                }
                return read;
            }
        };
    }

    /**
     * A UTF-16 decoder if the first two bytes indicate UTF-16, otherwise a UTF-8 decoder that fails on malformed input.
     *
     * @param length of the whole file, in bytes
     */
    private static CharsetDecoder decoder(byte[] head, long length) {
        if (head.length >= 2) {
            Charset utf16 = MARKS.get((head[0] & 0xff) << 8 | head[1] & 0xff);
            if (utf16 == null && length % 2 == 0 && (head[0] == 0) != (head[1] == 0)) {
                utf16 = head[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
            }
            if (utf16 != null) {
                return utf16.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
            }
        }
        return StandardCharsets.UTF_8.newDecoder();
    }
}
