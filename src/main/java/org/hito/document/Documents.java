package org.hito.document;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.Ids;
import org.hito.platform.sql.Rows;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the metadata of evidence files. It replaces the name of a withdrawn file, so that no list can show it. */
@Component
public class Documents {

    private static final Rows<DocumentView> VIEW = Rows.of(DocumentView.class);

    private static final String SELECT = """
            SELECT id, initiative, name, media_type, size, sha256, uploaded_by, uploaded_at,
              (SELECT w.at FROM hito_past.withdrawn_documents w WHERE w.id = document.id) AS withdrawn_at
            FROM document
            """;

    private final JdbcClient jdbc;
    private final MessageSource messages;

    Documents(JdbcClient jdbc, MessageSource messages) {
        this.jdbc = jdbc;
        this.messages = messages;
    }

    /** Returns the SHA-256 (hex) by id, for those ids that are documents of the initiative. */
    public Map<String, String> hashes(UUID initiative, Collection<String> ids) {
        return views(initiative, ids).stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::sha256));
    }

    /** Documents of the initiative with these ids; anything else is left out. */
    public List<DocumentView> views(UUID initiative, Collection<String> ids) {
        List<UUID> requestedIds = new ArrayList<>();
        ids.forEach(id -> Ids.find(id).ifPresent(requestedIds::add));
        if (requestedIds.isEmpty()) {
            return List.of();
        }
        return jdbc
                .sql(SELECT + "WHERE initiative = ? AND id = ANY (?)")
                .params(initiative, requestedIds.toArray(UUID[]::new))
                .query(VIEW)
                .list()
                .stream()
                .map(this::listed)
                .toList();
    }

    /** How many documents an initiative has, without the withdrawn ones. */
    public int count(UUID initiative) {
        return jdbc.sql("""
                        SELECT count(*) FROM document d WHERE initiative = ?
                          AND NOT EXISTS (SELECT 1 FROM hito_past.withdrawn_documents w WHERE w.id = d.id)
                        """).param(initiative).query(Integer.class).single();
    }

    public Optional<DocumentView> find(String id) {
        return Ids.find(id)
                .flatMap(it -> jdbc.sql(SELECT + "WHERE id = ?")
                        .param(it)
                        .query(VIEW)
                        .optional()
                        .map(this::listed));
    }

    /** The ids of the withdrawn documents of these initiatives. */
    public Set<String> withdrawnIn(Collection<UUID> initiatives) {
        return jdbc.sql("SELECT id FROM hito_past.withdrawn_documents WHERE initiative = ANY (?)")
                .param(initiatives.toArray(UUID[]::new))
                .query(String.class)
                .set();
    }

    /** The name under which the file was uploaded, for those who may open it. */
    public String uploadedName(DocumentView document) {
        return document.withdrawn()
                ? jdbc.sql("SELECT name FROM document WHERE id = ?")
                        .param(document.id())
                        .query(String.class)
                        .single()
                : document.name();
    }

    private DocumentView listed(DocumentView document) {
        return document.withdrawn()
                ? document.named(messages.getMessage("document.withdrawn", null, LocaleContextHolder.getLocale()))
                : document;
    }
}
