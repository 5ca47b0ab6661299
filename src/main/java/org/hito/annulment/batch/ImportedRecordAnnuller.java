package org.hito.annulment.batch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.annulment.DependentRecords;
import org.hito.audit.History;
import org.hito.command.Target;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.sql.Savepoints;
import org.springframework.stereotype.Component;

/** Reverses imported records one by one with their ordinary annulment, unless they have been changed or used since. */
@Component
public class ImportedRecordAnnuller {

    private final AnnullableRecordLoader records;
    private final Annulments annulments;
    private final History history;
    private final Savepoints savepoints;

    ImportedRecordAnnuller(
            AnnullableRecordLoader records, Annulments annulments, History history, Savepoints savepoints) {
        this.records = records;
        this.annulments = annulments;
        this.history = history;
        this.savepoints = savepoints;
    }

    /** See {@link ImportReversal#reverse}. */
    public Map<UUID, KeptReason> annul(List<ImportItem> items, String grounds) {
        return annul(items, record -> record.annul(grounds));
    }

    /** The same with another way to annul each record, such as one that sends no notification. */
    public Map<UUID, KeptReason> annul(List<ImportItem> items, Consumer<AnnullableRecord> annulment) {
        Map<UUID, KeptReason> kept = new HashMap<>();
        items.forEach(item -> annul(item, annulment).ifPresent(reason -> kept.put(item.record(), reason)));
        return kept;
    }

    boolean isAnnulled(ImportItem item) {
        return annulments.find(item.type(), item.record()).isPresent();
    }

    private Optional<KeptReason> annul(ImportItem item, Consumer<AnnullableRecord> annulment) {
        Optional<Annulment> earlier = annulments.find(item.type(), item.record());
        if (earlier.isPresent()) {
            return isReplaced(earlier.get()) ? Optional.of(KeptReason.CHANGED) : Optional.empty();
        }
        try {
            return savepoints.run(() -> {
                AnnullableRecord record = records.lock(Target.of(item.record()).with("type", item.type()));
                if (record.changes().filter(it -> !history.of(it, 1).isEmpty()).isPresent()) {
                    return Optional.of(KeptReason.CHANGED);
                }
                records.permission(record).require();
                annulment.accept(record);
                return Optional.<KeptReason>empty();
            });
        } catch (DependentRecords used) {
            return Optional.of(KeptReason.USED);
        } catch (ProblemException refused) {
            return Optional.of(KeptReason.REFUSED);
        }
    }

    /** Whether a correction of the record still counts. */
    private boolean isReplaced(Annulment annulment) {
        UUID next = annulment.replacedBy();
        return next != null
                && annulments.find(annulment.type(), next).map(this::isReplaced).orElse(true);
    }
}
