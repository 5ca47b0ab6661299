package org.hito.document;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.hito.document.FileText.State;
import org.hito.platform.database.StoredBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Extracts and stores the text of uploaded files. The caller checks who may read a file. */
@Component
public class FileTexts {

    private static final Logger LOG = LoggerFactory.getLogger(FileTexts.class);

    /** A query for the files that have been tried. */
    public static final String TRIED =
            "SELECT d.id, d.initiative, d.uploaded_at, t.state FROM document d JOIN document_text t ON t.document = d.id";

    /** A query for all files, without their content. */
    public static final String FILES = "SELECT id, uploaded_by, uploaded_at FROM document";

    private final JdbcClient jdbc;

    FileTexts(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public FileText of(UUID document) {
        return jdbc.sql("SELECT state, pages FROM document_text WHERE document = ?")
                .param(document)
                .query((row, _) -> new FileText(State.valueOf(row.getString(1)), List.of((String[])
                        row.getArray(2).getArray())))
                .optional()
                .orElse(FileText.without(State.WAITING));
    }

    /**
     * Tries a file unless that was done before. The attempt is committed first, so that a file that brings Hito down does so only
     * once. Call it outside any transaction.
     */
    public void extract(DocumentView file) {
        FileType type = FileType.ofDetected(file.mediaType())
                .filter(TextExtractor.TYPES::contains)
                .orElse(null);
        int first = jdbc.sql("INSERT INTO document_text (document, state) VALUES (?, ?) ON CONFLICT DO NOTHING")
                .params(file.id(), (type == null ? State.UNSUPPORTED : State.FAILED).name())
                .update();
        if (first == 0 || type == null) {
            return;
        }
        try {
            FileText text = read(file.id(), type);
            if (!Thread.currentThread().isInterrupted()) {
                jdbc.sql("UPDATE document_text SET state = ?, pages = ? WHERE document = ?")
                        .params(text.state().name(), text.pages().toArray(String[]::new), file.id())
                        .update();
            }
        } catch (IOException | DataAccessException failure) {
            LOG.warn(
                    "The text of file {} could not be stored: {}",
                    file.id(),
                    failure.getClass().getName());
        }
        if (Thread.currentThread().isInterrupted()) {
            forget(file.id());
        }
    }

    /** A shutdown is not the file's fault. */
    private void forget(UUID document) {
        Thread.interrupted();
        jdbc.sql("DELETE FROM document_text WHERE document = ?").param(document).update();
        Thread.currentThread().interrupt();
    }

    private FileText read(UUID document, FileType type) throws IOException {
        Path copy = Files.createTempFile("hito-text", null);
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                StoredBytes.of(jdbc, "document", document).writeTo(out);
            }
            return TextExtractor.read(type, copy);
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
