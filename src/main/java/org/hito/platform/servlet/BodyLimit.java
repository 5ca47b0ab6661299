package org.hito.platform.servlet;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import org.hito.platform.problem.TooLarge;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;

/**
 * Rejects request bodies larger than {@code hito.max-body}. Uploads have the multipart limits instead. A body whose declared
 * length is too large is rejected only when it is first read, because the sender is known by then and the rejection can go
 * into the audit log.
 */
@Component
public class BodyLimit {

    private final long bytes;

    BodyLimit(@Value("${hito.max-body:2MB}") DataSize limit) {
        this.bytes = limit.toBytes();
    }

    public HttpServletRequest apply(HttpServletRequest request) {
        String type = Objects.requireNonNullElse(request.getContentType(), "").toLowerCase(Locale.ROOT);
        if (type.startsWith("multipart/")) {
            return request;
        }
        long contentLength = request.getContentLengthLong();
        if (contentLength > bytes && type.startsWith(MediaType.APPLICATION_FORM_URLENCODED_VALUE)) {
            throw tooLarge();
        }
        return contentLength >= 0 && contentLength <= bytes
                ? request
                : new LimitedRequest(request, contentLength > bytes ? 0 : bytes);
    }

    private TooLarge tooLarge() {
        return new TooLarge("problem.body-too-large", TooLarge.megabytes(bytes));
    }

    /** Counts a body while it is read. */
    private final class LimitedRequest extends HttpServletRequestWrapper {

        private final long allowed;
        private @Nullable ServletInputStream body;

        LimitedRequest(HttpServletRequest request, long allowed) {
            super(request);
            this.allowed = allowed;
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            if (body == null) {
                body = new CountingStream(super.getInputStream(), allowed);
            }
            return body;
        }

        @Override
        public BufferedReader getReader() throws IOException {
            String encoding = Objects.requireNonNullElse(getCharacterEncoding(), StandardCharsets.UTF_8.name());
            return new BufferedReader(new InputStreamReader(getInputStream(), encoding));
        }
    }

    private final class CountingStream extends ServletInputStream {

        private final ServletInputStream body;
        private long left;

        CountingStream(ServletInputStream body, long allowed) {
            this.body = body;
            this.left = allowed;
        }

        @Override
        public int read() throws IOException {
            int next = body.read();
            count(next < 0 ? 0 : 1);
            return next;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = body.read(buffer, offset, length);
            count(read);
            return read;
        }

        private void count(int read) {
            left -= Math.max(read, 0);
            if (left < 0) {
                throw tooLarge();
            }
        }

        @Override
        public boolean isFinished() {
            return body.isFinished();
        }

        @Override
        public boolean isReady() {
            return body.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
            body.setReadListener(listener);
        }
    }
}
