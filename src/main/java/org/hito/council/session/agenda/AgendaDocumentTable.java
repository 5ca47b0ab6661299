package org.hito.council.session.agenda;

import java.sql.Timestamp;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.session.AgendaDocument;
import org.hito.document.CheckedFile;
import org.hito.document.FileDownload;
import org.hito.platform.CurrentUser;
import org.hito.platform.database.StoredBytes;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.support.SqlBinaryValue;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Stores the files attached to agenda items. Permissions are checked on the session, not here. */
@Component
public class AgendaDocumentTable {

    private static final Rows<AgendaDocument> PAPER = Rows.of(AgendaDocument.class);
    private static final String COLUMNS = "SELECT id, item, name, media_type, size, sha256 FROM council_agenda_paper ";

    private final JdbcClient jdbc;
    private final CurrentUser currentUser;
    private final Clock clock;

    AgendaDocumentTable(JdbcClient jdbc, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** In the order in which they were added. */
    public List<AgendaDocument> of(Collection<UUID> items) {
        return jdbc.sql(COLUMNS + "WHERE item = ANY (?) ORDER BY added_at, id")
                .param(items.toArray(UUID[]::new))
                .query(PAPER)
                .list();
    }

    public Optional<AgendaDocument> find(UUID id) {
        return jdbc.sql(COLUMNS + "WHERE id = ?").param(id).query(PAPER).optional();
    }

    public FileDownload download(AgendaDocument document) {
        return new FileDownload(
                document.name(),
                document.mediaType(),
                document.sha256(),
                StoredBytes.of(jdbc, "council_agenda_paper", document.id()));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public AgendaDocument add(UUID item, CheckedFile file) {
        AgendaDocument document =
                new AgendaDocument(UUID.randomUUID(), item, file.name(), file.mediaType(), file.size(), file.sha256());
        file.store(bytes -> insert(document, bytes));
        return document;
    }

    private void insert(AgendaDocument document, SqlBinaryValue content) {
        jdbc.sql("""
                        INSERT INTO council_agenda_paper (id, item, name, media_type, size, sha256, content, added_by, added_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        document.id(),
                        document.item(),
                        document.name(),
                        document.mediaType(),
                        document.size(),
                        document.sha256(),
                        content,
                        currentUser.person(),
                        Timestamp.from(clock.instant()))
                .update();
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void remove(AgendaDocument document) {
        jdbc.sql("DELETE FROM council_agenda_paper WHERE id = ?")
                .param(document.id())
                .update();
    }
}
