package org.hito.modelling.comparison;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.history.InitiativeHistory;
import org.hito.history.InitiativeHistory.DescribedEntry;
import org.hito.initiative.Initiatives;
import org.hito.modelling.comparison.RecordedEvaluations.Recorded;
import org.hito.modelling.comparison.TableImpact.ReplayedCase;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.engine.DecisionTrial;
import org.hito.workflow.validation.ModelFiles;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentLruCache;

/**
 * Shows the effect of a changed DMN decision table: runs past inputs through its active and its proposed version. Nothing is
 * deployed or stored.
 */
@Component
public class DecisionReplay {

    private static final int MAX_SHOWN = 20;
    private static final int CACHED_TABLES = 32;

    private record Source(String decision, ByteBuffer content) {}

    /** @param after empty if the proposed table fails */
    private record Replay(
            Recorded recorded, List<Map<String, Object>> before, Optional<List<Map<String, Object>>> after) {

        boolean differs() {
            return after.map(it ->
                            it.size() != before.size() || !without(it, before).isEmpty())
                    .orElse(true);
        }
    }

    private final ConcurrentLruCache<Source, DecisionTrial> trials =
            new ConcurrentLruCache<>(CACHED_TABLES, it -> new DecisionTrial(it.decision, it.content.array()));

    private final ModelReleases releases;
    private final ReleaseComparison comparison;
    private final RecordedEvaluations evaluations;
    private final InitiativeHistory history;
    private final Initiatives initiatives;
    private final DateFormatter dateFormatter;

    DecisionReplay(
            ModelReleases releases,
            ReleaseComparison comparison,
            RecordedEvaluations evaluations,
            InitiativeHistory history,
            Initiatives initiatives,
            DateFormatter dateFormatter) {
        this.releases = releases;
        this.comparison = comparison;
        this.evaluations = evaluations;
        this.history = history;
        this.initiatives = initiatives;
        this.dateFormatter = dateFormatter;
    }

    /** Empty unless the release is pending and has passed the check. Only cases whose audit entry the user may read are listed. */
    public List<TableImpact> impacts(ModelRelease release, List<FileChanges> changes) {
        List<String> tables = changes.stream()
                .filter(it -> it.file().endsWith(".dmn") && it.status() == FileChanges.Status.CHANGED)
                .map(FileChanges::file)
                .toList();
        if (tables.isEmpty()
                || !release.isPending()
                || !releases.withoutProblems(release).isGranted()) {
            return List.of();
        }
        ReleaseFileSet active = comparison.files(releases.active());
        ReleaseFileSet proposed = comparison.files(release);
        List<Recorded> recorded =
                evaluations.latest(tables.stream().map(ModelFiles::id).toList());
        Map<String, List<Replay>> replays = new LinkedHashMap<>();
        tables.forEach(file -> replays.put(file, replay(file, active, proposed, recorded)));
        List<HistoryEntry> readable = history.fullyReadable(replays.values().stream()
                .flatMap(List::stream)
                .filter(Replay::differs)
                .map(it -> it.recorded.entry())
                .toList());
        Map<HistoryEntry, DescribedEntry> sentences =
                history.describe(readable).stream().collect(Collectors.toMap(DescribedEntry::entry, it -> it));
        Map<UUID, String> names = initiatives.names(
                readable.stream().map(DecisionReplay::initiative).toList());
        return replays.entrySet().stream()
                .map(it -> impact(it.getKey(), proposed, it.getValue(), sentences, names))
                .toList();
    }

    private List<Replay> replay(String file, ReleaseFileSet active, ReleaseFileSet proposed, List<Recorded> recorded) {
        String decision = ModelFiles.id(file);
        DecisionTrial before = trials.get(new Source(decision, ByteBuffer.wrap(active.content(file))));
        DecisionTrial after = trials.get(new Source(decision, ByteBuffer.wrap(proposed.content(file))));
        return recorded.stream()
                .filter(it -> it.decision().equals(decision))
                .flatMap(it ->
                        before
                                .evaluate(it.inputs())
                                .map(rows -> new Replay(it, rows, after.evaluate(it.inputs())))
                                .stream())
                .toList();
    }

    private TableImpact impact(
            String file,
            ReleaseFileSet proposed,
            List<Replay> replays,
            Map<HistoryEntry, DescribedEntry> readable,
            Map<UUID, String> names) {
        TableOutline table = new TableOutline(ModelFiles.id(file), proposed.content(file), proposed.wording());
        List<Replay> different = replays.stream().filter(Replay::differs).toList();
        List<ReplayedCase> cases = new ArrayList<>();
        for (Replay replay : different) {
            DescribedEntry entry = readable.get(replay.recorded.entry());
            if (entry != null && cases.size() < MAX_SHOWN) {
                cases.add(new ReplayedCase(
                        names.getOrDefault(initiative(entry.entry()), ""),
                        dateFormatter.date(entry.entry().at()),
                        entry.sentence(),
                        entry.path(),
                        table.describe(without(replay.before, replay.after.orElse(List.of()))),
                        replay.after
                                .map(it -> table.describe(without(it, replay.before)))
                                .orElseGet(() -> List.of(proposed.wording().text("replay.fails")))));
            }
        }
        return new TableImpact(file, replays.size(), different.size(), cases);
    }

    private static UUID initiative(HistoryEntry entry) {
        return new AuditStream(entry.stream()).initiative().orElseThrow();
    }

    /** Removes one occurrence for each of the others. */
    private static <T> List<T> without(List<T> rows, List<T> others) {
        List<T> rest = new ArrayList<>(rows);
        others.forEach(rest::remove);
        return rest;
    }
}
