package org.hito.platform.servlet;

import jakarta.servlet.http.HttpServletRequest;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import org.hito.platform.lock.Permits;
import org.hito.platform.lock.Permits.Permit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.multipart.MultipartFile;
import org.springframework.web.multipart.MultipartHttpServletRequest;
import org.springframework.web.multipart.support.StandardMultipartHttpServletRequest;
import org.springframework.web.multipart.support.StandardServletMultipartResolver;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * Bounds the memory of uploads that cannot be streamed, such as spreadsheets and logos. {@link MultipartFile#getBytes()} waits until
 * the request's files fit into a budget that all requests share; a request larger than the budget runs alone. Call it before a
 * transaction begins, so that a waiting request holds no database connection.
 */
@Component(DispatcherServlet.MULTIPART_RESOLVER_BEAN_NAME)
class UploadMemory extends StandardServletMultipartResolver {

    private static final int BUDGET = 16 << 20;

    private final Permits freeBytes = new Permits(BUDGET);

    @Override
    public MultipartHttpServletRequest resolveMultipart(HttpServletRequest request) {
        return new Upload(request);
    }

    @Override
    public void cleanupMultipart(MultipartHttpServletRequest request) {
        if (request instanceof Upload upload) {
            upload.release();
        }
        super.cleanupMultipart(request);
    }

    private final class Upload extends StandardMultipartHttpServletRequest {

        private long size;
        private @Nullable Permit reserved;

        Upload(HttpServletRequest request) {
            super(request);
            MultiValueMap<String, MultipartFile> files = new LinkedMultiValueMap<>();
            getMultipartFiles()
                    .forEach((field, sent) -> sent.forEach(file -> {
                        size += file.getSize();
                        files.add(field, new BudgetedFile(file, this::reserve));
                    }));
            setMultipartFiles(files);
        }

        /** Reserves all files at once: two requests that each hold a part could wait for each other. */
        private void reserve() {
            if (reserved == null && size > 0) {
                reserved = freeBytes.take((int) Math.min(size, BUDGET), "problem.sheet-busy");
            }
        }

        private void release() {
            if (reserved != null) {
                reserved.close();
                reserved = null;
            }
        }
    }

    private record BudgetedFile(MultipartFile file, Runnable reserve) implements MultipartFile {

        @Override
        public byte[] getBytes() throws IOException {
            reserve.run();
            return file.getBytes();
        }

        @Override
        public String getName() {
            return file.getName();
        }

        @Override
        public @Nullable String getOriginalFilename() {
            return file.getOriginalFilename();
        }

        @Override
        public @Nullable String getContentType() {
            return file.getContentType();
        }

        @Override
        public boolean isEmpty() {
            return file.isEmpty();
        }

        @Override
        public long getSize() {
            return file.getSize();
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return file.getInputStream();
        }

        @Override
        public void transferTo(File destination) throws IOException {
            file.transferTo(destination);
        }
    }
}
