package org.hito.browser;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;

/**
 * Checks, without a browser, that the README's picture of the lifecycle shows today's model and English labels. Pixels differ
 * between browsers, so the picture carries a hash of its sources. {@link HelpPagesIT} draws it.
 */
class LifecyclePictureTest {

    private static final Path PICTURE = Path.of("src/docs/img/lifecycle.png");
    private static final Path MODEL = Path.of("bpmn/creation/initiative-lifecycle.bpmn");
    private static final Path LABELS = Path.of("src/main/resources/i18n/models_en.properties");

    /** The length of a PNG file's signature and header chunk. */
    private static final int PNG_HEADER = 33;

    @Test
    void thePictureWasDrawnFromTheCurrentModel() throws IOException {
        assertThat(Files.readString(PICTURE, ISO_8859_1).contains(sourceChunk()))
                .as("%s is out of date; run mvn verify -Dit.test=HelpPagesIT -Ddocs.write=true", PICTURE)
                .isTrue();
    }

    /** Stores the picture with the hash of its sources. */
    static void write(byte[] png) throws IOException {
        byte[] chunk = sourceChunk().getBytes(ISO_8859_1);
        CRC32 checksum = new CRC32();
        checksum.update(chunk);
        ByteBuffer file = ByteBuffer.allocate(png.length + chunk.length + 2 * Integer.BYTES)
                .put(png, 0, PNG_HEADER)
                .putInt(chunk.length - "tEXt".length())
                .put(chunk)
                .putInt((int) checksum.getValue())
                .put(png, PNG_HEADER, png.length - PNG_HEADER);
        Files.write(PICTURE, file.array());
    }

    /** The type and data of a PNG text chunk. */
    private static String sourceChunk() throws IOException {
        String labels = Files.readAllLines(LABELS).stream()
                .filter(it -> it.startsWith("initiative-lifecycle") && !it.contains(".documentation="))
                .collect(joining("\n"));
        return "tEXtSource\0" + DigestUtils.sha256Hex(Files.readString(MODEL) + labels);
    }
}
