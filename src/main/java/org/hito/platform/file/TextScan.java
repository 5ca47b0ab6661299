package org.hito.platform.file;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.core.io.InputStreamSource;

/** Reads a file once, in chunks, and keeps only its beginning, its end and which of some markers it contains. */
public final class TextScan {

    /** As much as Tika reads to detect a type. */
    private static final int HEAD = 64 << 10;

    /** Also the overlap between chunks, so no marker may be longer. */
    public static final int TAIL = 1024;

    public static final int CHUNK = 32 << 10;

    private final Set<String> found = new HashSet<>();
    private final StringBuilder head = new StringBuilder();
    private String tail = "";
    private long length;
    private boolean control;

    private TextScan() {}

    /** Reads each byte as one character. */
    public static TextScan ofBytes(InputStreamSource content, List<String> exact, List<String> anyCase)
            throws IOException {
        return of(content, StandardCharsets.ISO_8859_1.newDecoder(), exact, anyCase);
    }

    /** @param anyCase markers in lower case that are found in any case */
    public static TextScan of(
            InputStreamSource content, CharsetDecoder decoder, List<String> exact, List<String> anyCase)
            throws IOException {
        TextScan scan = new TextScan();
        try (Reader reader = new InputStreamReader(content.getInputStream(), decoder)) {
            char[] chunk = new char[CHUNK];
            for (int read = reader.read(chunk); read >= 0; read = reader.read(chunk)) {
                scan.add(chunk, read, exact, anyCase);
            }
        }
        return scan;
    }

    private void add(char[] chunk, int read, List<String> exact, List<String> anyCase) {
        length += read;
        head.append(chunk, 0, Math.min(read, HEAD - head.length()));
        for (int i = 0; i < read && !control; i++) {
            control = chunk[i] < ' ' && !Character.isWhitespace(chunk[i]) || chunk[i] == 0x7f;
        }
        String text = tail + new String(chunk, 0, read);
        exact.stream().filter(text::contains).forEach(found::add);
        anyCase.stream().filter(text.toLowerCase(Locale.ROOT)::contains).forEach(found::add);
        tail = text.substring(Math.max(0, text.length() - TAIL));
    }

    public boolean contains(String marker) {
        return found.contains(marker);
    }

    public String head() {
        return head.toString();
    }

    /** In characters. */
    public long length() {
        return length;
    }

    /** Whether there is a control character other than white space. */
    public boolean hasControlCharacter() {
        return control;
    }
}
