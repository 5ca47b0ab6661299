package org.hito.project.register;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.council.item.FrozenDocuments;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores project sheets: the frozen descriptions of projects that were submitted to councils and advisers. The table is
 * append-only.
 */
@Component
public class ProjectSheets implements FrozenDocuments, FrozenFileReferences {

    private static final Rows<ProjectSheet> ROW = Rows.of(ProjectSheet.class);

    private static final Pattern LIES = Pattern.compile("/projects/([0-9a-f-]{36})/sheets/([0-9]{1,9})");

    private final JdbcClient jdbc;

    ProjectSheets(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the ids of the council matters about the project. */
    public List<UUID> items(UUID project) {
        return jdbc.sql("SELECT item FROM project_sheet WHERE project = ? AND item IS NOT NULL")
                .param(project)
                .query(UUID.class)
                .list();
    }

    @Override
    public boolean handles(String path) {
        return LIES.matcher(path).matches();
    }

    @Override
    public Set<String> there(Collection<String> paths) {
        return jdbc.sql("""
                        SELECT path FROM (SELECT '/projects/' || project || '/sheets/' || number AS path FROM project_sheet) it
                        WHERE path = ANY (?)
                        """)
                .param(paths.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    @Override
    public Optional<String> text(String path) {
        Matcher sheet = LIES.matcher(path);
        return sheet.matches()
                ? jdbc.sql("SELECT content FROM project_sheet WHERE project = ? AND number = ?")
                        .params(UUID.fromString(sheet.group(1)), Integer.valueOf(sheet.group(2)))
                        .query(String.class)
                        .optional()
                : Optional.empty();
    }

    /** Oldest first. */
    public List<ProjectSheet> of(UUID project) {
        return RequestCache.read(
                new Of(project),
                () -> jdbc.sql("SELECT * FROM project_sheet WHERE project = ? ORDER BY number")
                        .param(project)
                        .query(ROW)
                        .list());
    }

    private record Of(UUID project) {}

    public boolean advisersConsultedSince(UUID project, Instant since) {
        return of(project).stream()
                .anyMatch(it -> it.request() != null && !it.at().isBefore(since));
    }

    /** Returns the sheet submitted with a matter; empty if the matter is not about a project. */
    public Optional<ProjectSheet> ofItem(UUID item) {
        return jdbc.sql("SELECT * FROM project_sheet WHERE item = ?")
                .param(item)
                .query(ROW)
                .optional();
    }

    /** Returns the projects submitted to any of the bodies, each with its matters. A consultation has no matter. */
    public Map<UUID, Set<UUID>> submittedTo(Collection<UUID> bodies) {
        return RequestCache.read(new Before(Set.copyOf(bodies)), () -> loadSubmittedTo(bodies));
    }

    private record Before(Set<UUID> bodies) {}

    private Map<UUID, Set<UUID>> loadSubmittedTo(Collection<UUID> bodies) {
        Map<UUID, Set<UUID>> items = new HashMap<>();
        if (!bodies.isEmpty()) {
            jdbc.sql("SELECT DISTINCT project, item FROM project_sheet WHERE body = ANY (?)")
                    .param(bodies.toArray(UUID[]::new))
                    .query(row -> {
                        UUID item = row.getObject("item", UUID.class);
                        Set<UUID> itemIds =
                                items.computeIfAbsent(row.getObject("project", UUID.class), project -> new HashSet<>());
                        if (item != null) {
                            itemIds.add(item);
                        }
                    });
        }
        return items;
    }

    /** Returns the sheets of an initiative's projects that were submitted to any of the bodies. */
    public List<ProjectSheet> submittedTo(UUID initiative, Collection<UUID> bodies) {
        return bodies.isEmpty()
                ? List.of()
                : jdbc.sql("""
                                SELECT s.* FROM project_sheet s JOIN project p ON p.id = s.project
                                WHERE p.initiative = ? AND s.body = ANY (?) ORDER BY s.at
                                """)
                        .params(initiative, bodies.toArray(UUID[]::new))
                        .query(ROW)
                        .list();
    }

    /** The initiatives that have submitted a sheet to one of these bodies, but now belong to others. */
    public List<UUID> initiativesBefore(Collection<UUID> bodies) {
        return bodies.isEmpty()
                ? List.of()
                : jdbc.sql("""
                SELECT DISTINCT i.id FROM initiative_view i JOIN project p ON p.initiative = i.id JOIN project_sheet b ON b.project = p.id
                WHERE b.body = ANY (:bodies) AND (i.body = ANY (:bodies) OR i.advisory_body = ANY (:bodies)) IS NOT TRUE
                """)
                        .param("bodies", bodies.toArray(UUID[]::new))
                        .query(UUID.class)
                        .list();
    }

    public void freeze(ProjectSheet sheet) {
        jdbc.sql("""
                        INSERT INTO project_sheet (id, project, gate, number, body, item, request, content, sha256, at)
                        VALUES (:id, :project, :gate, :number, :body, :item, :request, :content, :sha256, :at)
                        """)
                .param("id", sheet.id())
                .param("project", sheet.project())
                .param("gate", sheet.gate().name())
                .param("number", sheet.number())
                .param("body", sheet.body())
                .param("item", sheet.item())
                .param("request", sheet.request())
                .param("content", sheet.content())
                .param("sha256", sheet.sha256())
                .param("at", Timestamp.from(sheet.at()))
                .update();
    }

    /** A sheet lists the files that its body received. */
    @Override
    public boolean contain(DocumentView document, Instant until) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM project_sheet s JOIN project p ON p.id = s.project
                          WHERE p.initiative = ? AND strpos(s.content, ?) > 0 AND s.at <= ?)
                        """)
                .params(document.initiative(), document.id().toString(), Timestamp.from(until))
                .query(Boolean.class)
                .single();
    }
}
