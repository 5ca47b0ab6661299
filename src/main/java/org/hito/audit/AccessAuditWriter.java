package org.hito.audit;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Writes the audit entries for reads, exports and verifications. URLs are stored decoded, and without their free text.
 */
@Component
public class AccessAuditWriter {

    private static final String EXPORT = AccessAuditWriter.class.getName() + ".export";

    /** @param path the page whose content is exported, with its filters */
    public record Export(String path, String format) {}

    private final AuditLog auditLog;

    AccessAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    /**
     * Describes the response to the current request as an export. Every download is logged without this call, under its own address.
     * Call it before the response is written, if another address says better what is exported or if the export is no file.
     */
    public void exported(String path, String format) {
        RequestContextHolder.currentRequestAttributes()
                .setAttribute(EXPORT, new Export(path, format), RequestAttributes.SCOPE_REQUEST);
    }

    /** What the handler has passed to {@link #exported}. */
    public Optional<Export> describedExport(HttpServletRequest request) {
        return Optional.ofNullable((Export) request.getAttribute(EXPORT));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void logRead(String path) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.READ).with("path", LoggedFilters.inUrl(path)));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void logExport(Export export, @Nullable String fileName) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.EXPORTED)
                .with("path", LoggedFilters.inUrl(export.path()))
                .with("format", export.format())
                .with("fileName", fileName));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void verified(String path, boolean whole) {
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, LogAuditEvents.VERIFIED)
                .with("path", LoggedFilters.inUrl(path))
                .with("whole", whole));
    }
}
