package org.hito.assurance.proof;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.hito.audit.AuditStream;
import org.hito.audit.AuditedValue;
import org.hito.audit.AuditedValueReader;
import org.hito.audit.Comparison;
import org.hito.audit.Difference;
import org.hito.audit.EraseValues;
import org.hito.audit.HashedEntries;
import org.hito.audit.HistoryEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Loads the audit entries, records and documents of a proof (a ZIP file that auditors verify offline). It reads one database
 * snapshot, so that concurrent commits do not appear as differences.
 */
@Component
class ProofContentsLoader {

    /** Files are hashed only once, when they are written. */
    private static final String FILE = "file";

    private final HashedEntries entries;
    private final AuditedValueReader auditedValueReader;
    private final ProofDocuments proofDocuments;
    private final ProofModels models;
    private final TransactionTemplate moment;

    ProofContentsLoader(
            HashedEntries entries,
            AuditedValueReader auditedValueReader,
            ProofDocuments proofDocuments,
            ProofModels models,
            PlatformTransactionManager transactions) {
        this.entries = entries;
        this.auditedValueReader = auditedValueReader;
        this.proofDocuments = proofDocuments;
        this.models = models;
        this.moment = new TransactionTemplate(transactions);
        moment.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        moment.setReadOnly(true);
    }

    ProofContents of(ProofScope proofScope) {
        return Objects.requireNonNull(moment.execute(status -> new Gathering(proofScope).contents(null)));
    }

    ProofContents of(Excerpt excerpt) {
        return Objects.requireNonNull(moment.execute(status -> new Gathering(excerpt.scope()).contents(excerpt)));
    }

    /** Fails the check without disclosing the stored or the logged value. */
    private static AuditedValue withoutValues(AuditedValue it) {
        Difference difference = new Difference(it.kind(), it.ids(), it.field(), null, null, it.stream(), 0, null);
        return new AuditedValue(it.kind(), it.ids(), it.field(), null, it.stream(), 0, "", difference);
    }

    private final class Gathering {

        private ProofScope proofScope;
        private final DocumentHashEntryFinder seals;
        private final DisclosedEntries chosen = new DisclosedEntries();
        private final Map<String, Long> needed = new HashMap<>();
        private final Map<AuditStream, Instant> since = new HashMap<>();

        Gathering(ProofScope proofScope) {
            this.proofScope = proofScope;
            this.seals = new DocumentHashEntryFinder(proofScope);
        }

        ProofContents contents(@Nullable Excerpt excerpt) {
            proofScope.streams().forEach(this::read);
            SortedSet<String> used = models.used(proofScope, seals);
            if (!proofScope.streams().containsKey(AuditStream.MODELS)) {
                Predicate<HistoryEntry> sealing = it -> seals.first(it, used);
                proofScope = proofScope.with(AuditStream.MODELS, sealing);
                read(AuditStream.MODELS, sealing);
            }
            List<AuditedValue> held = new ArrayList<>();
            Predicate<Comparison> kinds =
                    it -> !it.name().equals(FILE) && proofScope.kinds().test(it);
            auditedValueReader.each(proofScope.streams().keySet(), kinds, it -> {
                AuditStream stream = new AuditStream(it.stream());
                if (proofScope.records().test(it) && (it.seq() == 0 || chosen.has(stream, it.seq()))) {
                    held.add(it);
                } else if (excerpt != null
                        && it.differs() != null
                        && proofScope.records().test(it)) {
                    held.add(withoutValues(it));
                }
            });
            List<ProofDocument> all = new ArrayList<>(proofDocuments.of(proofScope, seals, held));
            all.addAll(models.of(used, seals));
            if (needed.isEmpty()) {
                // Even an empty proof needs a checkpoint, whose key signs the list of files.
                needed.put(AuditStream.SYSTEM.name(), 1L);
            }
            return new ProofContents(proofScope, chosen, held, all, needed, since, excerpt);
        }

        private void read(AuditStream stream, Predicate<HistoryEntry> disclosed) {
            entries.each(
                    stream,
                    Long.MAX_VALUE,
                    it -> choose(stream, it.entry(), isDisclosed(stream, it.entry(), disclosed)));
        }

        /** An erasure entry is disclosed if the entry whose values it erased is disclosed. */
        private boolean isDisclosed(AuditStream stream, HistoryEntry entry, Predicate<HistoryEntry> disclosed) {
            return EraseValues.erasedIn(entry).map(it -> chosen.has(stream, it)).orElseGet(() -> disclosed.test(entry));
        }

        private void choose(AuditStream stream, HistoryEntry entry, boolean disclosed) {
            since.putIfAbsent(stream, entry.at());
            if (disclosed) {
                chosen.add(stream, entry.seq());
            }
            if (seals.find(stream, entry, disclosed) || disclosed) {
                needed.merge(stream.name(), entry.seq(), Math::max);
            }
        }
    }
}
