package org.hito.operation.year.document;

import java.sql.Timestamp;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.council.item.FrozenDocuments;
import org.hito.platform.Ids;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Stores frozen annual plans and reports. The table rejects any change. */
@Component
public class YearDocuments implements FrozenDocuments, FrozenDocumentRenderer {

    private static final Rows<YearDocument> ROW = Rows.of(YearDocument.class);

    /** The SQL for a document's page path, in a query with the document as p and its year as y. */
    static final String PATH = "'/initiatives/' || y.initiative || '/years/' || y.year || '/papers/' || p.number";

    /** A pattern that matches that path within a text. */
    static final String ADDRESS = "/initiatives/[0-9a-f-]{36}/years/[0-9]+/papers/[0-9]+";

    private static final Pattern LIES =
            Pattern.compile("/initiatives/([0-9a-f-]{36})/years/([0-9]{1,9})/papers/([0-9]{1,9})");
    private static final Pattern YEARS = Pattern.compile("/initiatives/([^/]+)/years(/.*)?");

    private final JdbcClient jdbc;
    private final JsonMapper json;

    YearDocuments(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** The initiative to which a year's page belongs. */
    static Optional<UUID> initiative(String page) {
        Matcher years = YEARS.matcher(page);
        return years.matches() ? Ids.find(years.group(1)) : Optional.empty();
    }

    @Override
    public boolean handles(String path) {
        return LIES.matcher(path).matches();
    }

    @Override
    public Set<String> there(Collection<String> paths) {
        return jdbc.sql(
                        "SELECT path FROM (SELECT %s AS path FROM operation_paper p JOIN operation_year y ON y.id = p.year) it WHERE path = ANY (?)"
                                .formatted(PATH))
                .param(paths.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    @Override
    public Optional<String> text(String path) {
        Matcher yearDocument = LIES.matcher(path);
        return yearDocument.matches()
                ? jdbc.sql("""
                                SELECT p.content FROM operation_paper p JOIN operation_year y ON y.id = p.year
                                WHERE y.initiative = ? AND y.year = ? AND p.number = ?
                                """)
                        .params(
                                UUID.fromString(yearDocument.group(1)),
                                Integer.valueOf(yearDocument.group(2)),
                                Integer.valueOf(yearDocument.group(3)))
                        .query(String.class)
                        .optional()
                : Optional.empty();
    }

    @Override
    public Optional<RenderedDocument> read(String path) {
        return text(path).map(text -> {
            YearView year = json.readValue(text, YearView.class);
            return new RenderedDocument(year.goal(), "operation/content :: content", year, List.of());
        });
    }

    /** Oldest first. */
    public List<YearDocument> of(UUID year) {
        return RequestCache.read(new Of(year), () -> read(year));
    }

    private record Of(UUID year) {}

    private List<YearDocument> read(UUID year) {
        return jdbc.sql("SELECT * FROM operation_paper WHERE year = ? ORDER BY number")
                .param(year)
                .query(ROW)
                .list();
    }

    /** Empty for a matter about something else. */
    public Optional<YearDocument> ofItem(UUID item) {
        return jdbc.sql("SELECT * FROM operation_paper WHERE item = ?")
                .param(item)
                .query(ROW)
                .optional();
    }

    /** The documents of an initiative that contain this file. */
    List<YearDocument> containingFile(UUID initiative, UUID document) {
        return jdbc.sql("""
                        SELECT p.* FROM operation_paper p JOIN operation_year y ON y.id = p.year
                        WHERE y.initiative = ? AND strpos(p.content, ?) > 0
                        """)
                .params(initiative, "\"href\":\"/documents/" + document + "\"")
                .query(ROW)
                .list();
    }

    public void freeze(YearDocument yearDocument) {
        jdbc.sql("""
                        INSERT INTO operation_paper (id, year, kind, number, item, request, content, sha256, at)
                        VALUES (:id, :year, :kind, :number, :item, :request, :content, :sha256, :at)
                        """)
                .param("id", yearDocument.id())
                .param("year", yearDocument.year())
                .param("kind", yearDocument.kind().name())
                .param("number", yearDocument.number())
                .param("item", yearDocument.item())
                .param("request", yearDocument.request())
                .param("content", yearDocument.content())
                .param("sha256", yearDocument.sha256())
                .param("at", Timestamp.from(yearDocument.at()))
                .update();
    }
}
