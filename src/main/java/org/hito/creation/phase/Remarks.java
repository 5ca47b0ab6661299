package org.hito.creation.phase;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Phase;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the council's remarks on returned milestones, and the steps reopened for the next submission. */
@Component
public class Remarks {

    /**
     * @param institution whose seat it came from
     * @param steps form ids of the steps that it names
     */
    public record Numbered(
            int number,
            String institution,
            String remark,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> steps) {

        public Numbered {
            steps = Objects.requireNonNullElse(steps, List.of());
        }
    }

    /** The SQL hash of all remarks that a query selects as {@code r}. A remark without steps has the hash that earlier releases logged. */
    public static final String FINGERPRINT = """
            encode(sha256(convert_to(coalesce(jsonb_agg(
              CASE WHEN r.steps IS NULL THEN jsonb_build_array(r.number, r.institution, r.remark)
                ELSE jsonb_build_array(r.number, r.institution, r.remark, r.steps) END ORDER BY r.number), '[]')::text,
              'UTF8')), 'hex')
            """;

    private static final Rows<Numbered> ROW = Rows.of(Numbered.class);

    private final JdbcClient jdbc;

    Remarks(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void save(UUID initiative, Phase phase, int round, List<Numbered> remarks) {
        for (Numbered remark : remarks) {
            jdbc.sql("""
                            INSERT INTO creation_remark (initiative, phase, round, number, institution, remark, steps)
                            VALUES (?, ?, ?, ?, ?, ?, ?)
                            """)
                    .params(initiative, phase.name(), round, remark.number(), remark.institution(), remark.remark())
                    .param(Rows.jsonOrNull(remark.steps()))
                    .update();
        }
    }

    /** Remarks on a submission, by its number. */
    public List<Numbered> on(UUID initiative, Phase phase, int round) {
        return jdbc.sql("""
                        SELECT number, institution, remark, steps FROM creation_remark
                        WHERE initiative = ? AND phase = ? AND round = ? ORDER BY number
                        """).params(initiative, phase.name(), round).query(ROW).list();
    }

    /** The texts of the latest return's remarks, by the form id of each step that they name. Equal texts are listed once. */
    public Map<String, List<String>> byStep(UUID initiative, Phase phase) {
        return jdbc.sql("""
                        SELECT number, institution, remark, steps FROM creation_remark
                        WHERE initiative = :initiative AND phase = :phase
                          AND round = (SELECT max(round) FROM creation_remark WHERE initiative = :initiative AND phase = :phase)
                        ORDER BY number
                        """).param("initiative", initiative).param("phase", phase.name()).query(ROW).list().stream()
                .flatMap(it -> it.steps().stream().map(step -> Map.entry(step, it.remark())))
                .distinct()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Returns a hash of a submission's remarks, so that its audit entry need not repeat them. */
    public String fingerprint(UUID initiative, Phase phase, int round) {
        return jdbc.sql("SELECT " + FINGERPRINT
                        + " FROM creation_remark r WHERE r.initiative = ? AND r.phase = ? AND r.round = ?")
                .params(initiative, phase.name(), round)
                .query(String.class)
                .single();
    }

    public void reopen(UUID initiative, Phase phase, int round, List<String> forms) {
        for (int position = 0; position < forms.size(); position++) {
            jdbc.sql("INSERT INTO creation_rework (initiative, phase, round, position, form) VALUES (?, ?, ?, ?, ?)")
                    .params(initiative, phase.name(), round, position, forms.get(position))
                    .update();
        }
    }

    /** Forms of the steps that were reopened for a submission. */
    public List<String> reopened(UUID initiative, Phase phase, int round) {
        return jdbc.sql(
                        "SELECT form FROM creation_rework WHERE initiative = ? AND phase = ? AND round = ? ORDER BY position")
                .params(initiative, phase.name(), round)
                .query(String.class)
                .list();
    }
}
