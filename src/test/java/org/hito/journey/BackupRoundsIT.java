package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.HitoApplication;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Registration;
import org.hito.initiative.document.UploadDocument;
import org.hito.journey.Installation.Result;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.Pdfs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that two rounds of backup and restore lose nothing. The first backup uses the nightly format and runs while
 * users write; the second is self-contained. The thorough build also starts the application on each restored database,
 * so that the second backup runs under load too.
 */
@AtDepth(Depth.CI)
class BackupRoundsIT {

    /** A restore adds its own entry and checkpoint, which moves these. */
    private static final String MOVED_BY_RESTORE = "'audit_stream', 'audit_copy'";

    @TempDir
    Path folder;

    private UUID director;

    @Test
    void twoBackupAndRestoreRoundsUnderLoadKeepEveryRowSequenceAndNextReferenceNumber() throws Exception {
        Installation first = Installation.released(FormatTenIT.COMMIT);
        director = UUID.fromString(
                first.sql("SELECT id FROM person WHERE username = 'director'").get(0));
        Path nightly = folder.resolve("nightly/backup.zip");
        UUID initiative;
        Set<String> kept;
        try (var application = start(first)) {
            initiative = register(application).id();
            // larger than the pieces in which a backup reads files
            upload(application, initiative, "0123456789".repeat(130_000));
            kept = underLoad(
                    first,
                    () -> upload(application, register(application).id(), "first round"),
                    () -> first.backup().sharingEvidence(nightly));
        }
        Installation second = restore(nightly, "second", kept);
        Map<String, Long> sequences = second.sequences();
        assertThat(sequences).containsEntry("project_reference", 22L);
        assertThat(sequences.get("initiative_reference"))
                .isGreaterThan(second.sql("SELECT id FROM initiative").size())
                .isLessThanOrEqualTo(first.sequences().get("initiative_reference"));

        // uploads use no sequence, so the second backup finds them all as the restore left them
        Path backups = folder.resolve("backups");
        Runnable selfContained = () -> {
            Result backup = second.run("backup", backups);
            assertThat(backup.exitCode()).as(backup.output()).isZero();
        };
        if (Depth.isThorough()) {
            try (var application = start(second)) {
                kept = underLoad(second, () -> upload(application, initiative, "second round"), selfContained);
            }
        } else {
            kept = rows(second);
            selfContained.run();
        }
        Installation third = restore(Installation.onlyFile(backups), "third", kept);

        assertThat(third.sequences()).isEqualTo(sequences);
        if (Depth.isThorough()) {
            try (var application = start(third)) {
                assertThat(register(application).reference())
                        .endsWith("-%03d".formatted(sequences.get("initiative_reference")));
            }
        }
    }

    /** @return the rows that the backup must contain: all that existed before it began and did not change meanwhile */
    private static Set<String> underLoad(Installation source, Runnable write, Runnable backup) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        Set<Thread> writing = ConcurrentHashMap.newKeySet();
        CompletableFuture<Void> bothWrote = new CompletableFuture<>();
        ExecutorService threads = Executors.newFixedThreadPool(2);
        Set<String> rows = rows(source);
        CompletableFuture<Void> load = CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(
                                () -> {
                                    while (!done.get()) {
                                        write.run();
                                        if (writing.add(Thread.currentThread()) && writing.size() == 2) {
                                            bothWrote.complete(null);
                                        }
                                    }
                                },
                                threads)
                        .whenComplete((nothing, failure) -> bothWrote.complete(null)))
                .limit(2)
                .toArray(CompletableFuture[]::new));
        try {
            bothWrote.join();
            rows.addAll(source.sql("SELECT 'document ' || md5(it::text) FROM document it"));
            backup.run();
        } finally {
            done.set(true);
            threads.shutdown();
        }
        load.join();
        rows.retainAll(rows(source));
        return rows;
    }

    private Installation restore(Path file, String name, Set<String> expected) throws SQLException {
        Installation target = Installation.empty(folder.resolve(name));
        Result restore = target.run("restore", file);
        assertThat(restore.exitCode()).as(restore.output()).isZero();

        assertThat(expected.size()).isGreaterThan(10_000);
        Set<String> missing = new HashSet<>(expected);
        missing.removeAll(rows(target));
        assertThat(missing).isEmpty();
        return target;
    }

    /** The table and a hash of each row. Sessions are not backed up. */
    private static Set<String> rows(Installation installation) throws SQLException {
        List<String> queries = installation.sql("""
                SELECT format('SELECT %%L || md5(it::text) FROM %%s it', oid::regclass || ' ', oid::regclass) FROM pg_class
                WHERE relkind = 'r' AND relnamespace IN ('public'::regnamespace, 'hito_was'::regnamespace)
                  AND relname NOT LIKE 'spring_session%%' AND relname NOT IN (%s)
                """.formatted(MOVED_BY_RESTORE));
        return new HashSet<>(installation.sql(String.join(" UNION ALL ", queries)));
    }

    private Initiative register(ConfigurableApplicationContext application) {
        Registration data = new Registration(
                "Iniciativa " + UUID.randomUUID(),
                "2710",
                "Motores",
                "Antioquia",
                Collections.nCopies(4, LocalDate.of(2040, 1, 31)),
                null,
                null,
                null,
                false);
        return asDirector(
                application,
                () -> application
                        .getBean(TransactionTemplate.class)
                        .execute(
                                status -> application.getBean(Initiatives.class).register(data, director)));
    }

    private void upload(ConfigurableApplicationContext application, UUID initiative, String text) {
        byte[] pdf = Pdfs.page("", "", "(" + text + ")");
        asDirector(application, () -> application.getBean(UploadDocument.class).execute(initiative, "año.pdf", pdf));
    }

    private <T> T asDirector(ConfigurableApplicationContext application, Supplier<T> work) {
        return application.getBean(CurrentUser.class).as(ActingUser.person(director), work);
    }

    private static ConfigurableApplicationContext start(Installation installation) {
        List<String> settings = new ArrayList<>(installation.settings());
        settings.addAll(List.of(
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--camunda.bpm.job-execution.enabled=false",
                "--hito.mail.scheduled=false",
                "--hito.backup.before-upgrade=false"));
        return new SpringApplicationBuilder(HitoApplication.class)
                .profiles("test")
                .run(settings.toArray(String[]::new));
    }
}
