package org.hito.admin.export;

import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.hito.admin.AdminAuditEvents;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.DataErased;
import org.hito.identity.erasure.ErasureHistory;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Exports all data of this installation as a ZIP file for an administrator, and records each export in the audit log.
 * An export requested on the web page is written in the background, one at a time, and can be downloaded for an hour.
 */
@Component
public class CommunityDataExport {

    private static final Logger LOG = LoggerFactory.getLogger(CommunityDataExport.class);
    private static final Duration KEPT = Duration.ofHours(1);

    public enum State {
        MAKING,
        MADE,
        FAILED,
        /** A person's data were erased after the export began. */
        OUTDATED
    }

    /**
     * @param size in bytes, once the file is complete
     * @param erased the number of the last erasure that the export reflects
     */
    public record Prepared(
            State state,
            int percent,
            long size,
            Instant since,
            @Nullable Path file,
            long erased) {

        static Prepared without(State state, int percent, Instant since) {
            return new Prepared(state, percent, 0, since, null, 0);
        }
    }

    private final AtomicReference<@Nullable Prepared> prepared = new AtomicReference<>();
    private final ErasureHistory erasures;
    private final DataExportWriter dataExportWriter;
    private final People people;
    private final AuditLog auditLog;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(work -> {
        Thread thread = new Thread(work, "takeout");
        thread.setDaemon(true);
        return thread;
    });

    CommunityDataExport(
            DataExportWriter dataExportWriter,
            ErasureHistory erasures,
            People people,
            AuditLog auditLog,
            TransactionTemplate transaction,
            Clock clock) {
        this.erasures = erasures;
        this.dataExportWriter = dataExportWriter;
        this.people = people;
        this.auditLog = auditLog;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Returns the export that is ready or in progress. */
    public Optional<Prepared> prepared() {
        people.require(Role.ADMINISTRATOR);
        Prepared existing = prepared.get();
        if (existing != null
                && existing.state() != State.MAKING
                && existing.since().isBefore(clock.instant().minus(KEPT))) {
            drop(existing);
            return Optional.empty();
        }
        if (existing != null && existing.state() == State.MADE) {
            outdateIfErased(existing);
        }
        return Optional.ofNullable(prepared.get());
    }

    /** Starts preparing an export, unless one is in progress. */
    public void prepare() {
        people.require(Role.ADMINISTRATOR);
        Prepared before = prepared.get();
        Prepared making = Prepared.without(State.MAKING, 0, clock.instant());
        if (before != null && before.state() == State.MAKING || !prepared.compareAndSet(before, making)) {
            return;
        }
        if (before != null) {
            delete(before);
        }
        record(AdminAuditEvents.COMMUNITY_EXPORT_PREPARED);
        writer.execute(this::write);
    }

    private void write() {
        Prepared made = writeFile();
        prepared.set(made);
        if (made.state() == State.MADE) {
            outdateIfErased(made);
        }
    }

    /** Another instance may have erased data. */
    private void outdateIfErased(Prepared existing) {
        if (erasures.last() != existing.erased()) {
            outdate(existing);
        }
    }

    /** An export prepared earlier still contains the erased data. */
    @TransactionalEventListener
    void outdate(DataErased erased) {
        Prepared existing = prepared.get();
        if (existing != null) {
            outdate(existing);
        }
    }

    private void outdate(Prepared existing) {
        if (existing.state() == State.MADE
                && prepared.compareAndSet(existing, Prepared.without(State.OUTDATED, 0, existing.since()))) {
            delete(existing);
        }
    }

    private Prepared writeFile() {
        Instant since = clock.instant();
        try {
            long erased = erasures.last();
            Path file = Files.createTempFile("hito-all", ".zip");
            file.toFile().deleteOnExit();
            try (OutputStream out = Files.newOutputStream(file)) {
                dataExportWriter.to(out, percent -> prepared.set(Prepared.without(State.MAKING, percent, since)));
            } catch (IOException | RuntimeException half) {
                Files.deleteIfExists(file);
                throw half;
            }
            return new Prepared(State.MADE, 100, Files.size(file), clock.instant(), file, erased);
        } catch (IOException | RuntimeException failed) {
            LOG.error("The data export failed", failed);
            return Prepared.without(State.FAILED, 0, since);
        }
    }

    /** The file that was prepared. */
    public Path file() {
        Path file = prepared().map(Prepared::file).orElseThrow(() -> new NotFound("problem.export-not-prepared"));
        record(AdminAuditEvents.COMMUNITY_EXPORTED);
        return file;
    }

    /** Checks the permission for a streamed export, and logs the export before the first byte is sent. */
    public void begin() {
        people.require(Role.ADMINISTRATOR);
        record(AdminAuditEvents.COMMUNITY_EXPORTED);
    }

    /** Streams the export. */
    public void to(OutputStream out) throws IOException {
        dataExportWriter.to(out, percent -> {});
    }

    private void record(String event) {
        transaction.executeWithoutResult(status -> auditLog.record(AuditEntry.of(AuditStream.SYSTEM, event)));
    }

    private void drop(Prepared existing) {
        if (prepared.compareAndSet(existing, null)) {
            delete(existing);
        }
    }

    private static void delete(Prepared existing) {
        if (existing.file() != null) {
            try {
                Files.deleteIfExists(existing.file());
            } catch (IOException stays) {
                LOG.warn(
                        "The export file {} could not be deleted. Hito tries again when it shuts down",
                        existing.file(),
                        stays);
            }
        }
    }

    @PreDestroy
    void stop() {
        writer.shutdownNow();
        Prepared existing = prepared.get();
        if (existing != null) {
            delete(existing);
        }
    }
}
