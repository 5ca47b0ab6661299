package org.hito.platform.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Writes a {@code bytea} value piece by piece in the text format of COPY. It never closes the stream below it. */
final class HexOutput extends OutputStream {

    private final OutputStream out;

    private HexOutput(OutputStream out) {
        this.out = out;
    }

    static HexOutput begin(OutputStream out) throws IOException {
        out.write("\\\\x".getBytes(StandardCharsets.US_ASCII));
        return new HexOutput(out);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(HexFormat.of().formatHex(bytes, from, from + length).getBytes(StandardCharsets.US_ASCII));
    }
}
