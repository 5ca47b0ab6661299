package org.hito.creation.dossier;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.hito.initiative.Phase;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores dossiers (an initiative's form answers for one phase) exactly as they were submitted to the council. The table
 * rejects any change.
 */
@Component
public class FrozenDossiers implements FrozenFileReferences {

    private static final Rows<FrozenDossier> ROW = Rows.of(FrozenDossier.class);
    private static final Rows<Submission> SUBMISSION = Rows.of(Submission.class);

    private final JdbcClient jdbc;

    FrozenDossiers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void freeze(FrozenDossier dossier) {
        jdbc.sql("""
                        INSERT INTO creation_dossier (id, initiative, phase, round, item, content, sha256, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        dossier.id(),
                        dossier.initiative(),
                        dossier.phase().name(),
                        dossier.round(),
                        dossier.item(),
                        dossier.content(),
                        dossier.sha256(),
                        Timestamp.from(dossier.at()))
                .update();
    }

    /** All submissions of an initiative, oldest first. */
    public List<FrozenDossier> of(UUID initiative) {
        return RequestCache.read(
                new SubmittedBy(initiative),
                () -> jdbc.sql("SELECT * FROM creation_dossier WHERE initiative = ? ORDER BY at, id")
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record SubmittedBy(UUID initiative) {}

    /** All ids in the submitted dossiers of an initiative, which include those of their files. */
    Set<String> ids(UUID initiative) {
        return jdbc.sql("""
                        SELECT DISTINCT found[1]
                        FROM creation_dossier d, regexp_matches(d.content, '[0-9a-f]{8}-[0-9a-f-]{27}', 'g') AS found
                        WHERE d.initiative = ?
                        """).param(initiative).query(String.class).set();
    }

    /** Whether a submitted dossier refers to the document. */
    boolean names(UUID initiative, UUID document) {
        return jdbc.sql(
                        "SELECT EXISTS (SELECT 1 FROM creation_dossier WHERE initiative = ? AND content LIKE '%' || ? || '%')")
                .params(initiative, document.toString())
                .query(Boolean.class)
                .single();
    }

    @Override
    public boolean contain(DocumentView document, Instant until) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM creation_dossier
                          WHERE initiative = ? AND strpos(content, ?) > 0 AND at <= ?)
                        """)
                .params(document.initiative(), document.id().toString(), Timestamp.from(until))
                .query(Boolean.class)
                .single();
    }

    public Optional<FrozenDossier> find(UUID initiative, Phase phase, int round) {
        return jdbc.sql("SELECT * FROM creation_dossier WHERE initiative = ? AND phase = ? AND round = ?")
                .params(initiative, phase.name(), round)
                .query(ROW)
                .optional();
    }

    /** The latest submission before this one on which the council has decided. Those that were recalled do not count. */
    public Optional<FrozenDossier> lastDecided(UUID initiative, Phase phase, int beforeRound) {
        return beforeRound <= 1
                ? Optional.empty()
                : jdbc.sql("""
SELECT * FROM creation_dossier d WHERE initiative = ? AND phase = ? AND round < ?
  AND EXISTS (SELECT 1 FROM council_round_view r WHERE r.item = d.item AND r.outcome IS NOT NULL)
ORDER BY round DESC LIMIT 1
""")
                        .params(initiative, phase.name(), beforeRound)
                        .query(ROW)
                        .optional();
    }

    /** Whether the submission was recalled, so that the council did not decide on it. */
    boolean wasWithdrawn(FrozenDossier dossier) {
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM council_round_view WHERE item = ? AND status = 'WITHDRAWN')")
                .param(dossier.item())
                .query(Boolean.class)
                .single();
    }

    /** Lists the submissions without their content, oldest first. */
    public List<Submission> submissions(Collection<UUID> initiatives) {
        return jdbc.sql(
                        "SELECT id, initiative, phase, round, item FROM creation_dossier WHERE initiative = ANY (?) ORDER BY initiative, at, id")
                .param(initiatives.toArray(UUID[]::new))
                .query(SUBMISSION)
                .list();
    }

    public FrozenDossier get(UUID id) {
        return jdbc.sql("SELECT * FROM creation_dossier WHERE id = ?")
                .param(id)
                .query(ROW)
                .single();
    }

    /** Returns the form versions used in these dossiers, as audit entries name them: {@code record-commitments:3}. */
    public List<String> forms(Collection<UUID> ids) {
        // in the canonical JSON, form and version are adjacent
        return jdbc.sql("""
                        SELECT DISTINCT step[1] || ':' || step[2] FROM creation_dossier,
                          regexp_matches(content, '"form":"([a-z0-9-]+)","formVersion":([0-9]+)', 'g') AS step WHERE id = ANY (?)
                        """).param(ids.toArray(UUID[]::new)).query(String.class).list();
    }

    /** Returns the dossier that was submitted with a matter. */
    public Optional<FrozenDossier> ofItem(UUID item) {
        return jdbc.sql("SELECT * FROM creation_dossier WHERE item = ?")
                .param(item)
                .query(ROW)
                .optional();
    }
}
