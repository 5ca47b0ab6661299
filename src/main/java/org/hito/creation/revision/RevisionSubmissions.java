package org.hito.creation.revision;

import java.sql.Timestamp;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.council.item.FrozenDocuments;
import org.hito.council.item.Item;
import org.hito.platform.Ids;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Stores the submissions of revisions. The table rejects any change, and callers check access. */
@Component
public class RevisionSubmissions implements FrozenDocuments {

    /** The SQL for a submission's path, in a query with the submission as s and its revision as r. */
    static final String PATH =
            "'/initiatives/' || r.initiative || '/strategy-revisions/' || r.id || '/submissions/' || s.number";

    static final String FROM = " FROM creation_revision_submission s JOIN creation_revision r ON r.id = s.revision ";

    private static final Pattern ADDRESS =
            Pattern.compile("/initiatives/([0-9a-f-]{36})/strategy-revisions/([0-9a-f-]{36})/submissions/([0-9]{1,9})");

    private record OfInitiative(UUID initiative) {}

    private final JdbcClient jdbc;
    private final JsonMapper json;

    RevisionSubmissions(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Oldest first. */
    List<RevisionSubmission> in(UUID initiative) {
        return RequestCache.read(
                new OfInitiative(initiative),
                () -> jdbc.sql("SELECT r.initiative, s.*" + FROM + "WHERE r.initiative = ? ORDER BY r.number, s.number")
                        .param(initiative)
                        .query(Rows.of(RevisionSubmission.class))
                        .list());
    }

    List<RevisionSubmission> of(StrategyRevision revision) {
        return in(revision.initiative()).stream()
                .filter(it -> it.revision().equals(revision.id()))
                .toList();
    }

    /** Empty for another kind of matter, without a query. */
    public Optional<RevisionSubmission> of(Item item) {
        return item.papers().stream().flatMap(it -> at(it.href()).stream()).findFirst();
    }

    public Optional<RevisionSubmission> at(String path) {
        Matcher address = ADDRESS.matcher(path);
        return address.matches()
                ? Ids.find(address.group(1)).stream()
                        .flatMap(it -> in(it).stream())
                        .filter(it -> it.path().equals(path))
                        .findFirst()
                : Optional.empty();
    }

    /** Empty if it was damaged outside Hito, which the tamper check reports. */
    Optional<RevisionContent> content(RevisionSubmission submission) {
        try {
            return Optional.of(json.readValue(submission.content(), RevisionContent.class))
                    .filter(it -> it.steps() != null && it.unchanged() != null);
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }

    void add(RevisionSubmission submission) {
        jdbc.sql(
                        "INSERT INTO creation_revision_submission (revision, number, item, content, at) VALUES (?, ?, ?, ?, ?)")
                .params(
                        submission.revision(),
                        submission.number(),
                        submission.item(),
                        submission.content(),
                        Timestamp.from(submission.at()))
                .update();
    }

    @Override
    public boolean handles(String path) {
        return ADDRESS.matcher(path).matches();
    }

    @Override
    public Set<String> there(Collection<String> paths) {
        return jdbc.sql("SELECT path FROM (SELECT " + PATH + " AS path" + FROM + ") it WHERE path = ANY (?)")
                .param(paths.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    @Override
    public Optional<String> text(String path) {
        return at(path).map(RevisionSubmission::content);
    }

    Set<UUID> itemsIn(UUID initiative) {
        return in(initiative).stream().map(RevisionSubmission::item).collect(Collectors.toSet());
    }
}
