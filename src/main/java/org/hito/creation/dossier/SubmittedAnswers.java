package org.hito.creation.dossier;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.record.PagePath;
import org.hito.audit.record.SummaryPages;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Whoever votes on a milestone reads its dossier: the page of the vote tells of what was changed in it and in the answers it was made of. */
@Component
class SubmittedAnswers implements SummaryPages {

    private static final PagePath ROUND = new PagePath("/rounds/{id}");
    private static final String DOSSIER = "dossier";

    private final JdbcClient jdbc;

    SubmittedAnswers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    private record Voted(UUID initiative, Phase phase) {}

    @Override
    public Optional<Summary> summary(String page) {
        return ROUND.thing(page)
                .flatMap(round -> jdbc.sql(
                                """
                                SELECT d.initiative, d.phase FROM creation_dossier d JOIN council_round r ON r.item = d.item
                                WHERE r.id = ? LIMIT 1
                                """)
                        .param(round)
                        .query(Voted.class)
                        .optional())
                .map(it -> new Summary(
                        AuditStream.initiative(it.initiative), Set.of("answer", DOSSIER), differs -> of(it, differs)));
    }

    /** Steps are looked up once something differs. */
    private boolean of(Voted it, Difference differs) {
        if (differs.kind().equals(DOSSIER)) {
            return it.phase.milestone().equals(differs.ids().get("milestone"));
        }
        Set<String> processes = new HashSet<>(Set.of(PhaseModels.process(it.phase)));
        if (it.phase == Phase.IMPLEMENTATION) {
            processes.add(PhaseModels.LIFECYCLE);
        }
        return jdbc.sql("SELECT EXISTS (SELECT 1 FROM inbox_task WHERE id = ? AND process = ANY (?))")
                .params(differs.ids().getOrDefault("task", ""), processes.toArray(String[]::new))
                .query(Boolean.class)
                .single();
    }
}
