package org.hito.annulment.batch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.sql.Savepoints;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Reverses the items of an import, each by the {@link ImportReversal} of its type. */
@Component
class ImportItemReverser {

    private final ObjectProvider<ImportReversal> reversals;
    private final ImportedRecordAnnuller annuller;
    private final Savepoints savepoints;

    ImportItemReverser(
            ObjectProvider<ImportReversal> reversals, ImportedRecordAnnuller annuller, Savepoints savepoints) {
        this.reversals = reversals;
        this.annuller = annuller;
        this.savepoints = savepoints;
    }

    Optional<ImportReversal> reversal(String type) {
        return reversals.stream().filter(it -> it.type().equals(type)).findFirst();
    }

    /**
     * @param items the last imported first
     * @return those that stay
     */
    Map<ImportItem, KeptReason> reverse(List<ImportItem> items, String grounds) {
        Map<ImportItem, List<ImportItem>> parts = parts(items);
        Set<ImportItem> allParts = new HashSet<>();
        parts.values().forEach(allParts::addAll);
        Map<ImportItem, KeptReason> kept = new HashMap<>();
        for (List<ImportItem> run : runsOfOneType(
                items.stream().filter(it -> !allParts.contains(it)).toList())) {
            if (reversal(run.get(0).type()).orElse(null) instanceof CompoundImportReversal compound) {
                run.forEach(
                        it -> kept.putAll(reverseTogether(compound, it, parts.getOrDefault(it, List.of()), grounds)));
            } else {
                kept.putAll(reverseRun(run, grounds));
            }
        }
        return kept;
    }

    private Map<ImportItem, List<ImportItem>> parts(List<ImportItem> items) {
        Map<ImportItem, List<ImportItem>> parts = new HashMap<>();
        for (ImportReversal reversal : reversals) {
            if (reversal instanceof CompoundImportReversal compound) {
                items.stream().filter(it -> it.type().equals(compound.type())).forEach(whole -> {
                    Set<UUID> ids = compound.parts(whole.record());
                    parts.put(
                            whole,
                            items.stream()
                                    .filter(it -> ids.contains(it.record()))
                                    .toList());
                });
            }
        }
        return parts;
    }

    private Map<ImportItem, KeptReason> reverseTogether(
            CompoundImportReversal compound, ImportItem whole, List<ImportItem> parts, String grounds) {
        Map<ImportItem, KeptReason> kept = new HashMap<>();
        try {
            savepoints.run(() -> {
                compound.releaseParts(whole.record());
                runsOfOneType(parts).forEach(it -> kept.putAll(reverseRun(it, grounds)));
                if (kept.isEmpty()) {
                    kept.putAll(reverseRun(List.of(whole), grounds));
                }
                if (!kept.isEmpty()) {
                    throw new StateConflict("KeptReason.USED");
                }
                return whole;
            });
        } catch (ProblemException rolledBack) {
            kept.putIfAbsent(whole, KeptReason.USED);
            parts.stream().filter(it -> !annuller.isAnnulled(it)).forEach(it -> kept.putIfAbsent(it, KeptReason.USED));
        }
        return kept;
    }

    private Map<ImportItem, KeptReason> reverseRun(List<ImportItem> run, String grounds) {
        Map<UUID, KeptReason> reasons = reversal(run.get(0).type())
                .map(it -> it.reverse(run, grounds))
                .orElseGet(() -> annuller.annul(run, grounds));
        Map<ImportItem, KeptReason> kept = new HashMap<>();
        run.forEach(item -> Optional.ofNullable(reasons.get(item.record())).ifPresent(it -> kept.put(item, it)));
        return kept;
    }

    private static List<List<ImportItem>> runsOfOneType(List<ImportItem> items) {
        List<List<ImportItem>> runs = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= items.size(); to++) {
            if (to == items.size()
                    || !items.get(to).type().equals(items.get(from).type())) {
                runs.add(items.subList(from, to));
                from = to;
            }
        }
        return runs;
    }
}
