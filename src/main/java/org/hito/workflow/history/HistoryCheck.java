package org.hito.workflow.history;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.workflow.history.LoggedHistory.Logged;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Compares Camunda's process history with the audit log, to find process instances and steps that were changed, deleted
 * or inserted outside Hito.
 */
@Component
public class HistoryCheck {

    private static final int TREES_AT_A_TIME = 100;

    /** Beyond this, only the first mismatch of each tree is kept: one statement can change millions of rows. */
    private static final int LISTED_IN_FULL = 1_000;

    private final StoredHistory stored;
    private final LoggedHistory logged;
    private final JdbcClient jdbc;
    private final TransactionTemplate snapshot;

    HistoryCheck(StoredHistory stored, LoggedHistory logged, JdbcClient jdbc, PlatformTransactionManager transactions) {
        this.stored = stored;
        this.logged = logged;
        this.jdbc = jdbc;
        this.snapshot = new TransactionTemplate(transactions);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        snapshot.setReadOnly(true);
    }

    /** Compares everything. A caller's own transaction must be at repeatable read. */
    public List<HistoryMismatch> all() {
        return inSnapshot(() -> {
            if (logged.isEmpty()) {
                return List.of();
            }
            Set<String> roots = new TreeSet<>(stored.roots());
            roots.addAll(logged.roots());
            return compare(List.copyOf(roots), new HashSet<>(stored.detached()));
        });
    }

    /** Compares the trees in which an instance has one of these business keys, and those with these roots. */
    public List<HistoryMismatch> of(Collection<String> businessKeys, Collection<String> moreRoots) {
        return inSnapshot(() -> {
            Set<String> roots = new TreeSet<>(stored.roots(businessKeys));
            roots.addAll(moreRoots);
            return compare(List.copyOf(roots), new HashSet<>());
        });
    }

    /** When the steps that an earlier version left were recorded. The audit log cannot prove that they were true before that. */
    public Optional<Instant> provenSince() {
        return logged.baseline();
    }

    /** The same, if an instance with this business key had started by then. */
    public Optional<Instant> provenSince(String businessKey) {
        return provenSince()
                .filter(since -> jdbc.sql("SELECT EXISTS (SELECT 1 FROM engine_process WHERE about = ? AND begun < ?)")
                        .params(businessKey, Timestamp.from(since))
                        .query(Boolean.class)
                        .single());
    }

    /** @param detached instances to compare last, unless the audit log has them in one of the trees */
    private List<HistoryMismatch> compare(List<String> roots, Set<String> detached) {
        List<HistoryMismatch> found = new ArrayList<>();
        for (int i = 0; i < roots.size(); i += TREES_AT_A_TIME) {
            Set<String> some = Set.copyOf(roots.subList(i, Math.min(i + TREES_AT_A_TIME, roots.size())));
            List<Logged> log = logged.rows(some);
            Set<String> instances = log.stream().map(it -> it.row().process()).collect(Collectors.toSet());
            detached.removeAll(instances);
            add(new HistoryComparison(log, stored.rows(some, instances)), found);
        }
        if (!detached.isEmpty()) {
            add(new HistoryComparison(List.of(), stored.rows(List.of(), detached)), found);
        }
        return found;
    }

    private static void add(HistoryComparison comparison, List<HistoryMismatch> found) {
        Set<String> trees = new HashSet<>();
        for (HistoryMismatch mismatch : comparison.mismatches()) {
            if (trees.add(mismatch.tree().root()) || found.size() < LISTED_IN_FULL) {
                found.add(mismatch);
            }
        }
    }

    private List<HistoryMismatch> inSnapshot(Supplier<List<HistoryMismatch>> comparison) {
        return Objects.requireNonNull(snapshot.execute(status -> comparison.get()));
    }
}
