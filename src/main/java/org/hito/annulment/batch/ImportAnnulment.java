package org.hito.annulment.batch;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.annulment.Annullable;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.Annulments;
import org.hito.annulment.KeptRecord;
import org.hito.audit.AuditEntry;
import org.hito.platform.Permission;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Annuls an import as a whole, in one transaction. Records that have been changed or used since then remain, and are listed. */
@Component
public class ImportAnnulment implements Annullable<ImportBatch> {

    private static final int MAX_KEPT_LISTED = 200;

    private final ImportBatches batches;
    private final ObjectProvider<ImportKind> kinds;
    private final ImportItemReverser reverser;
    private final ObjectProvider<ImportApproval> approvals;
    private final AnnullableRecordLoader records;
    private final Annulments annulments;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    ImportAnnulment(
            ImportBatches batches,
            ObjectProvider<ImportKind> kinds,
            ImportItemReverser reverser,
            ObjectProvider<ImportApproval> approvals,
            AnnullableRecordLoader records,
            Annulments annulments,
            DateFormatter dateFormatter,
            MessageSource texts) {
        this.batches = batches;
        this.kinds = kinds;
        this.reverser = reverser;
        this.approvals = approvals;
        this.records = records;
        this.annulments = annulments;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    @Override
    public String type() {
        return ImportBatch.TYPE;
    }

    @Override
    public ImportBatch find(UUID id) {
        return batches.find(id)
                .filter(it -> kind(it).readable().test(it))
                .orElseThrow(() -> new NotFound("problem.not-found"));
    }

    @Override
    public ImportBatch lock(UUID id) {
        ImportBatch batch = find(id);
        batches.lock(id);
        return batch;
    }

    @Override
    public String title(ImportBatch batch) {
        return Stream.of(text("import.kind." + batch.kind()), batch.fileName(), dateFormatter.day(batch.at()))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    @Override
    public String page(ImportBatch batch) {
        return batch.page();
    }

    @Override
    public String pagePattern() {
        return "/confirmed-imports/{id}";
    }

    public String uploadPath(ImportBatch batch) {
        return kind(batch).uploadPath().apply(batch);
    }

    @Override
    public Permission permission(ImportBatch batch) {
        return kind(batch).permission().apply(batch);
    }

    @Override
    public Optional<String> warning(ImportBatch batch) {
        return approval(batch)
                .map(it -> "import.needs-council")
                .or(() -> batches.counts(batch.id()).stream()
                        .flatMap(it -> reverser.reversal(it.type()).flatMap(ImportReversal::warning).stream())
                        .findFirst());
    }

    @Override
    public void requireAnnullable(ImportBatch batch) {
        approvals.forEach(it -> it.requireNothingPending(batch));
    }

    @Override
    public Optional<UUID> askCouncil(ImportBatch batch, String grounds) {
        return approval(batch).map(it -> it.ask(batch, grounds));
    }

    private Optional<ImportApproval> approval(ImportBatch batch) {
        return approvals.stream().filter(it -> it.isNeeded(batch)).findFirst();
    }

    @Override
    public void annul(ImportBatch batch, String grounds) {

        List<ImportItem> items = batches.lastFirst(batch.id());

        batches.keep(batch.id(), reverser.reverse(items, grounds));
        batches.forgetReplacedValues(batch.id());
        List<ImportBatches.Count> counts = batches.counts(batch.id());
        int kept = Math.toIntExact(
                counts.stream().mapToLong(ImportBatches.Count::kept).sum());
        AuditEntry entry = ImportBatchRecords.entry(AnnulmentAuditEvents.IMPORT_ANNULLED, batch)
                .with("reversed", items.size() - kept)
                .with("kept", kept);
        annulments.add(type(), batch.id(), grounds, null, entry);
        Set<String> keptTypes = counts.stream()
                .filter(it -> it.kept() > 0)
                .map(ImportBatches.Count::type)
                .collect(Collectors.toSet());
        approvals.forEach(it -> it.annulled(batch, grounds, keptTypes));
    }

    @Override
    public List<KeptRecord> kept(ImportBatch batch) {
        return batches.kept(batch.id(), MAX_KEPT_LISTED).stream()
                .map(it -> {
                    ImportReversal.Link link = link(it.type(), it.record())
                            .orElseGet(() -> new ImportReversal.Link(text("record-type." + it.type()), batch.page()));
                    return new KeptRecord(
                            it.type(),
                            it.record(),
                            link.title(),
                            link.path(),
                            it.kept().name());
                })
                .toList();
    }

    private Optional<ImportReversal.Link> link(String type, UUID id) {
        return reverser.reversal(type)
                .flatMap(it -> it.link(id))
                .or(() -> records.find(type, id).map(it -> new ImportReversal.Link(it.title(), it.page())));
    }

    private ImportKind kind(ImportBatch batch) {
        return kinds.stream()
                .filter(it -> it.name().equals(batch.kind()))
                .findFirst()
                .orElseThrow();
    }

    private String text(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }
}
