package org.hito.assurance.analysis.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.hito.audit.AccessAuditWriter;
import org.hito.platform.download.Csv;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Sends a page's table as a CSV download, and records the export in the audit log. */
@Component
class AuditedCsvDownload {

    private final AccessAuditWriter accessLog;
    private final MessageSource messages;

    AuditedCsvDownload(AccessAuditWriter accessLog, MessageSource messages) {
        this.accessLog = accessLog;
        this.messages = messages;
    }

    /**
     * @param path the page's path with its query string
     * @param columns the message keys of the column headings
     */
    void send(
            String path,
            String name,
            List<String> columns,
            Stream<List<@Nullable Object>> lines,
            HttpServletResponse response)
            throws IOException {
        accessLog.exported(path, "csv");
        response.setContentType("text/csv");
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.setHeader("Content-Disposition", "attachment; filename=\"" + name + ".csv\"");
        PrintWriter out = response.getWriter();
        out.write('\ufeff');
        out.write(Csv.downloadLine(columns.stream()
                .map(it -> messages.getMessage(it, null, LocaleContextHolder.getLocale()))
                .toArray()));
        lines.forEach(it -> out.write(Csv.downloadLine(it.toArray())));
    }
}
