package org.hito.testing;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A response wrapper that keeps a copy of a JSON body while it is written, so that tests can validate it. It delays no
 * output and copies no other content, so downloads still stream.
 */
final class CopiedResponse extends HttpServletResponseWrapper {

    private static final int MAX_BYTES = 1024 * 1024;

    private final ByteArrayOutputStream copy = new ByteArrayOutputStream();
    private boolean incomplete;

    CopiedResponse(HttpServletResponse response) {
        super(response);
    }

    /** Null if there is no complete copy. */
    @Nullable
    String body() {
        return incomplete || copy.size() == 0 ? null : copy.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void reset() {
        super.reset();
        copy.reset();
    }

    @Override
    public void resetBuffer() {
        super.resetBuffer();
        copy.reset();
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        ServletOutputStream out = super.getOutputStream();
        return ApiContract.isJson(getContentType()) ? new Copying(out) : out;
    }

    private final class Copying extends ServletOutputStream {

        private final ServletOutputStream out;

        Copying(ServletOutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            incomplete |= copy.size() + length > MAX_BYTES;
            if (!incomplete) {
                copy.write(bytes, offset, length);
            }
            try {
                out.write(bytes, offset, length);
            } catch (IOException clientGone) {
                incomplete = true;
                throw clientGone;
            }
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }

        @Override
        public boolean isReady() {
            return out.isReady();
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            out.setWriteListener(listener);
        }
    }
}
