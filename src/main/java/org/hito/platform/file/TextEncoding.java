package org.hito.platform.file;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * Detects the encoding of a text file. UTF-8 and UTF-16 can be recognised from the bytes; legacy Windows, DOS and Mac
 * encodings cannot.
 */
public final class TextEncoding {

    private static final Map<Integer, Charset> MARKS =
            Map.of(0xfffe, StandardCharsets.UTF_16LE, 0xfeff, StandardCharsets.UTF_16BE);

    private TextEncoding() {}

    /** Decodes the text and removes its byte order mark. Returns empty if the encoding cannot be determined. */
    public static Optional<String> tryDecode(byte[] content) {
        try {
            return Optional.of(withoutBom(decoder(content, content.length)
                    .decode(ByteBuffer.wrap(content))
                    .toString()));
        } catch (CharacterCodingException notUtf8) {
            return Optional.empty();
        }
    }

    /**
     * A UTF-16 decoder if the first two bytes indicate UTF-16, otherwise a UTF-8 decoder that fails on malformed input.
     *
     * @param length of the whole file, in bytes
     */
    public static CharsetDecoder decoder(byte[] head, long length) {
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

    /** Removes a leading byte order mark. */
    public static String withoutBom(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
