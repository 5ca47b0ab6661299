package org.hito.platform.servlet;

import jakarta.servlet.MultipartConfigElement;
import java.math.BigDecimal;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestPaths;
import org.hito.platform.problem.TooLarge;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.stereotype.Component;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.unit.DataSize;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * The size limits of the current upload. The servlet API has one configuration for all routes, but Tomcat reads it each time it
 * parses a request. Only a signed-in user gets the limit of a {@link LargeUploadRoute}.
 */
@Component
public class UploadLimits extends MultipartConfigElement {

    private static final AntPathMatcher PATHS = new AntPathMatcher();

    /** Room for the fields and part headers around a large file. */
    private static final long ENVELOPE = 64 << 10;

    private final long largeFile;
    private final ObjectProvider<LargeUploadRoute> routes;
    private final CurrentUser currentUser;

    UploadLimits(
            MultipartProperties standard,
            @Value("${hito.max-large-upload:500MB}") DataSize largeFile,
            ObjectProvider<LargeUploadRoute> routes,
            CurrentUser currentUser) {
        super(
                standard.getLocation(),
                standard.getMaxFileSize().toBytes(),
                standard.getMaxRequestSize().toBytes(),
                (int) standard.getFileSizeThreshold().toBytes());
        this.largeFile = largeFile.toBytes();
        this.routes = routes;
        this.currentUser = currentUser;
    }

    public long largeBytes() {
        return largeFile;
    }

    public BigDecimal largeMegabytes() {
        return TooLarge.megabytes(largeFile);
    }

    /** Whether an exceeded limit was that of a large upload's file or request. */
    public boolean isLargeLimit(long bytes) {
        return bytes == largeFile || bytes == largeFile + ENVELOPE;
    }

    @Override
    public long getMaxFileSize() {
        return isLargeUpload() ? largeFile : super.getMaxFileSize();
    }

    @Override
    public long getMaxRequestSize() {
        return isLargeUpload() ? largeFile + ENVELOPE : super.getMaxRequestSize();
    }

    private boolean isLargeUpload() {
        if (!(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)
                || currentUser.get().person() == null) {
            return false;
        }
        String path = RequestPaths.of(current.getRequest()).replaceFirst("^/api/", "/");
        return routes.stream().anyMatch(it -> PATHS.match(it.path(), path));
    }
}
