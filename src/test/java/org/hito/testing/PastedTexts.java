package org.hito.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.springframework.core.io.ClassPathResource;

/** Texts as people paste them into a field. */
public final class PastedTexts {

    private PastedTexts() {}

    /** An agenda item of 4,306 characters. */
    public static String tooLong() {
        return read("too-long.txt");
    }

    /** A list from Word, whose bullets, tick and arrows are private-use characters. Its lines end as a browser sends them. */
    public static String wordBullets() {
        return read("word-bullets.txt").replaceAll("\\R", "\r\n");
    }

    private static String read(String file) {
        try {
            return new ClassPathResource("pasted/" + file).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
