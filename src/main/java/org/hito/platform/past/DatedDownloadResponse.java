package org.hito.platform.past;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.util.StringUtils;

/** Adds the as-of date to the name of a download, so that {@code ledger.xlsx} becomes {@code ledger-2026-06-30.xlsx}. */
final class DatedDownloadResponse extends HttpServletResponseWrapper {

    private final LocalDate day;

    DatedDownloadResponse(HttpServletResponse response, LocalDate day) {
        super(response);
        this.day = day;
    }

    @Override
    public void setHeader(String name, @Nullable String value) {
        super.setHeader(name, dated(name, value));
    }

    @Override
    public void addHeader(String name, @Nullable String value) {
        super.addHeader(name, dated(name, value));
    }

    private @Nullable String dated(String header, @Nullable String value) {
        // Spring gives the name f.txt to responses that are not downloads.
        if (value == null
                || !HttpHeaders.CONTENT_DISPOSITION.equalsIgnoreCase(header)
                || value.equals("inline;filename=f.txt")) {
            return value;
        }
        ContentDisposition disposition = ContentDisposition.parse(value);
        String file = disposition.getFilename();
        if (file == null) {
            return value;
        }
        String stem = StringUtils.stripFilenameExtension(file);
        return (disposition.isInline() ? ContentDisposition.inline() : ContentDisposition.attachment())
                .filename(stem + "-" + day + file.substring(stem.length()), disposition.getCharset())
                .build()
                .toString();
    }
}
