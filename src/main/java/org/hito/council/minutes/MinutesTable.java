package org.hito.council.minutes;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and writes minutes. Lock them before changing them. */
@Component
public class MinutesTable {

    private static final Rows<Minutes.Signature> SIGNATURE = Rows.of(Minutes.Signature.class);
    private static final Rows<Minutes.Link> LINK = Rows.of(Minutes.Link.class);

    private static final String MINUTES = """
            SELECT m.*, c.number AS corrects_number, p.round AS carried_by FROM council_minutes m
            LEFT JOIN council_minutes c ON c.id = m.corrects
            LEFT JOIN council_minutes_point p ON p.minutes = m.id AND p.round IS NOT NULL
            """;

    /**
     * True if {@code :person} held a seat at the time of the session of {@code council_minutes m}, present or not, or
     * attended for a member.
     */
    static final String OF_TENURE = """
            EXISTS (SELECT 1 FROM council_session_seat t
              WHERE t.session = m.session AND (:person IN (t.holder, t.person) OR position(:person::text IN t.stays) > 0))
            """;

    private final JdbcClient jdbc;
    private final CanonicalMinutesText canonical;

    MinutesTable(JdbcClient jdbc, CanonicalMinutesText canonical) {
        this.jdbc = jdbc;
        this.canonical = canonical;
    }

    /** The additional minutes of the bodies that were asked about these matters. */
    List<Minutes> additionalInBodiesOf(Set<UUID> items) {
        return all(jdbc.sql(
                        "SELECT id FROM council_minutes WHERE corrects IS NOT NULL AND body IN (SELECT body FROM council_item WHERE id = ANY (?))")
                .param(items.toArray(UUID[]::new))
                .query(UUID.class)
                .list());
    }

    boolean isOfTenure(UUID minutes, UUID person) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_minutes m WHERE m.id = :minutes AND " + OF_TENURE + ")")
                .param("minutes", minutes)
                .param("person", person)
                .query(Boolean.class)
                .single();
    }

    /** Returns the body's next number. Concurrent callers wait until this transaction ends. */
    public int nextNumber(UUID body) {
        return jdbc.sql("""
                        INSERT INTO council_minutes_series AS series (body, last) VALUES (?, 1)
                        ON CONFLICT (body) DO UPDATE SET last = series.last + 1 RETURNING last
                        """).param(body).query(Integer.class).single();
    }

    public void add(Minutes minutes) {
        Minutes.Link corrects = minutes.corrects();
        jdbc.sql("""
                        INSERT INTO council_minutes (id, body, number, session, round, corrects, chair, secretary, about, text, digest,
                          drafted_at, status)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 'DRAFT')
                        """)
                .param(minutes.id())
                .param(minutes.body())
                .param(minutes.number())
                .param(minutes.session())
                .param(minutes.round())
                .param(corrects == null ? null : corrects.id())
                .param(minutes.chair())
                .param(minutes.secretary())
                .param(Timestamp.from(minutes.about()))
                .param(canonical.write(new CanonicalMinutesText.Bilingual(minutes.spanish(), minutes.english())))
                .param(minutes.digest())
                .param(Timestamp.from(minutes.draftedAt()))
                .update();
    }

    void reword(UUID id, CanonicalMinutesText.Bilingual text, String digest) {
        jdbc.sql("UPDATE council_minutes SET text = ?, digest = ? WHERE id = ?")
                .params(canonical.write(text), digest, id)
                .update();
    }

    public void changeSigners(UUID id, UUID chair, UUID secretary) {
        jdbc.sql("UPDATE council_minutes SET chair = ?, secretary = ? WHERE id = ?")
                .params(chair, secretary, id)
                .update();
    }

    public void approve(UUID id, Minutes.Approval approval) {
        jdbc.sql("UPDATE council_minutes SET status = 'APPROVED', approved_by = ?, approved_at = ? WHERE id = ?")
                .params(approval.by(), Timestamp.from(approval.at()), id)
                .update();
    }

    public void sign(UUID id, Minutes.Signature signature) {
        jdbc.sql("""
                        INSERT INTO council_minutes_signature (minutes, signs_as, person, statement, signed_at, method, provider)
                        VALUES (?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        id,
                        signature.as().name(),
                        signature.person(),
                        signature.statement(),
                        Timestamp.from(signature.at()),
                        signature.identity().method().name())
                .param(signature.identity().provider())
                .update();
    }

    /** Stores the PDFs and marks the minutes as signed; they cannot change afterwards. */
    public void close(UUID id, String checkpoint, Map<String, byte[]> pdfs) {
        pdfs.forEach((language, paper) -> jdbc.sql(
                        "INSERT INTO council_minutes_file (minutes, language, content) VALUES (?, ?, ?)")
                .params(id, language, paper)
                .update());
        jdbc.sql("UPDATE council_minutes SET status = 'SIGNED', checkpoint = ? WHERE id = ?")
                .param(checkpoint)
                .param(id)
                .update();
    }

    public Optional<byte[]> pdf(UUID id, String language) {
        return jdbc.sql("SELECT content FROM council_minutes_file WHERE minutes = ? AND language = ?")
                .params(id, language)
                .query((row, n) -> row.getBytes(1))
                .optional();
    }

    public Optional<Minutes> find(UUID id) {
        return RequestCache.read(
                new MinutesOf(id), () -> all(List.of(id)).stream().findFirst());
    }

    private record MinutesOf(UUID id) {}

    /** Returns the original minutes of a written vote, not their corrections. */
    public Optional<Minutes> ofRound(UUID round) {
        return jdbc.sql("SELECT id FROM council_minutes WHERE round = ? AND corrects IS NULL")
                .param(round)
                .query(UUID.class)
                .optional()
                .flatMap(this::find);
    }

    @SuppressWarnings("ReturnValueIgnored")
    public // only checks and locks the row; it is read next
    Minutes lock(UUID id) {
        jdbc.sql("SELECT id FROM council_minutes WHERE id = ? FOR UPDATE")
                .param(id)
                .query(UUID.class)
                .optional()
                .orElseThrow(() -> new NotFound("problem.minutes-not-found"));
        return find(id).orElseThrow();
    }

    /** In the order of the ids; unknown ones are left out. */
    public List<Minutes> all(List<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        UUID[] wanted = ids.toArray(UUID[]::new);
        Map<UUID, List<Minutes.Signature>> signatures = signatures(wanted);
        Map<UUID, List<Minutes.Link>> corrections = corrections(wanted);
        Map<UUID, Minutes> found = jdbc
                .sql(MINUTES + " WHERE m.id = ANY (?)")
                .param(wanted)
                .query((row, n) -> minutes(row, signatures, corrections))
                .list()
                .stream()
                .collect(Collectors.toMap(Minutes::id, it -> it));
        return ids.stream().filter(found::containsKey).map(found::get).toList();
    }

    private Map<UUID, List<Minutes.Signature>> signatures(UUID[] ids) {
        return grouped(jdbc.sql("""
                        SELECT *, signs_as AS as, signed_at AS at, coalesce(method, 'PASSWORD') AS identity_method, provider AS identity_provider
                        FROM council_minutes_signature WHERE minutes = ANY (?) ORDER BY signed_at, signs_as
                        """)
                .param(ids)
                .query((row, n) -> Map.entry(row.getObject("minutes", UUID.class), SIGNATURE.mapRow(row, n)))
                .list());
    }

    private Map<UUID, List<Minutes.Link>> corrections(UUID[] ids) {
        return grouped(
                jdbc.sql("SELECT corrects, id, number FROM council_minutes WHERE corrects = ANY (?) ORDER BY number")
                        .param(ids)
                        .query((row, n) -> Map.entry(row.getObject("corrects", UUID.class), LINK.mapRow(row, n)))
                        .list());
    }

    private static <T> Map<UUID, List<T>> grouped(Collection<Map.Entry<UUID, T>> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private Minutes minutes(
            ResultSet row, Map<UUID, List<Minutes.Signature>> signatures, Map<UUID, List<Minutes.Link>> corrections)
            throws SQLException {
        UUID id = row.getObject("id", UUID.class);
        UUID corrects = row.getObject("corrects", UUID.class);
        CanonicalMinutesText.Bilingual text = canonical.read(row.getString("text"));
        return new Minutes(
                id,
                row.getObject("body", UUID.class),
                row.getInt("number"),
                row.getObject("session", UUID.class),
                row.getObject("round", UUID.class),
                corrects == null ? null : new Minutes.Link(corrects, row.getInt("corrects_number")),
                row.getObject("chair", UUID.class),
                row.getObject("secretary", UUID.class),
                row.getTimestamp("about").toInstant(),
                text.es(),
                text.en(),
                row.getString("digest"),
                row.getTimestamp("drafted_at").toInstant(),
                StoredEnum.of(MinutesStatus.class, row.getString("status")),
                approval(row),
                signatures.getOrDefault(id, List.of()),
                corrections.getOrDefault(id, List.of()),
                row.getString("checkpoint"));
    }

    private static Minutes.@Nullable Approval approval(ResultSet row) throws SQLException {
        Timestamp at = row.getTimestamp("approved_at");
        return at == null
                ? null
                : new Minutes.Approval(
                        row.getObject("approved_by", UUID.class),
                        at.toInstant(),
                        row.getObject("carried_by", UUID.class));
    }

    /** The path of the extract of the signed minutes that record a round, if the person is on its initiative's team. */
    public Optional<String> extractPath(UUID round, UUID person) {
        return jdbc.sql("""
                        SELECT '/minutes/' || m.id || '/extracts/' || i.initiative
                        FROM council_round r JOIN council_item i ON i.id = r.item
                        JOIN hito_past.team_today t ON t.initiative = i.initiative AND t.person = :person
                        JOIN council_minutes m ON m.status = 'SIGNED' AND (m.round = :round
                          OR m.session = (SELECT p.session FROM council_session_point p WHERE p.round = :round LIMIT 1))
                        WHERE r.id = :round LIMIT 1
                        """)
                .param("round", round)
                .param("person", person)
                .query(String.class)
                .optional();
    }

    /** Oldest first. */
    public List<Minutes> unsigned() {
        return all(jdbc.sql("SELECT id FROM council_minutes WHERE status <> 'SIGNED' ORDER BY drafted_at")
                .query((row, n) -> row.getObject(1, UUID.class))
                .list());
    }
}
