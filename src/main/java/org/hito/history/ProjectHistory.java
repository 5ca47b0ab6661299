package org.hito.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiatives;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reads the audit entries about one project, for users who may see its work. Entries about its votes are shown only to the
 * team and auditors.
 */
@Component
public class ProjectHistory {

    private final ProjectAccess access;
    private final History history;
    private final InitiativeHistory initiativeHistory;
    private final Initiatives initiatives;
    private final HistoryRedactor redactor;
    private final RoundList rounds;

    ProjectHistory(
            ProjectAccess access,
            History history,
            InitiativeHistory initiativeHistory,
            Initiatives initiatives,
            HistoryRedactor redactor,
            RoundList rounds) {
        this.access = access;
        this.history = history;
        this.initiativeHistory = initiativeHistory;
        this.initiatives = initiatives;
        this.redactor = redactor;
        this.rounds = rounds;
    }

    @Transactional(readOnly = true)
    public PageOf<InitiativeHistory.DescribedEntry> page(
            UUID id, Set<String> without, boolean newestFirst, @Nullable String after, int limit) {
        Project project = access.visible(id);
        if (!access.seesWork(project)) {
            throw new NotAllowed("problem.history-not-visible");
        }
        UUID initiative = project.initiative();
        Map<String, String> things = new HashMap<>(Map.of(id.toString(), "project"));
        if (!access.seesWorkOf(initiative)) {
            return history.about(AuditStream.initiative(initiative), things, without, newestFirst, after, limit)
                    .with(found -> initiativeHistory.describeInProject(
                            found.stream().map(redactor::outsideTheTeam).toList()));
        }
        // the entries of a vote do not name the project, and only the first names the matter
        PageOf.all(from -> rounds.page(new RoundList.Filter(initiative, null, null), from, PageLimit.MAX))
                .filter(it -> id.equals(it.item().project()))
                .forEach(it -> {
                    things.put(it.id().toString(), "round");
                    things.put(it.item().id().toString(), "item");
                });
        HistoryRedactor.Visibility visibility = redactor.on(initiatives.get(initiative));
        return history.about(AuditStream.initiative(initiative), things, without, newestFirst, after, limit)
                .with(found -> initiativeHistory.describeInProject(HistoryRedactor.redact(found, visibility)));
    }
}
