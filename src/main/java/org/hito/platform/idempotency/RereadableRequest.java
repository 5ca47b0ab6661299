package org.hito.platform.idempotency;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Lets the handler read a body that was already read for its fingerprint. The usual size limit applies. */
final class RereadableRequest extends HttpServletRequestWrapper {

    private @Nullable ServletInputStream copy;

    RereadableRequest(HttpServletRequest request) {
        super(request);
    }

    byte[] body() throws IOException {
        byte[] body = getInputStream().readAllBytes();
        copy = new BufferedBody(new ByteArrayInputStream(body));
        return body;
    }

    @Override
    public ServletInputStream getInputStream() throws IOException {
        return copy == null ? super.getInputStream() : copy;
    }

    private static final class BufferedBody extends ServletInputStream {

        private final ByteArrayInputStream bytes;

        BufferedBody(ByteArrayInputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read() {
            return bytes.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            return bytes.read(buffer, offset, length);
        }

        @Override
        public boolean isFinished() {
            return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new IllegalStateException("The body has already been read");
        }
    }
}
