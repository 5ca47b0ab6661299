package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.hito.journey.Installation.Result;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Tests backup and restore with the data of earlier Hito versions. An intact backup raises no false alarm, and a
 * damaged one never passes with exit code 0.
 */
@AtDepth(Depth.THOROUGH)
class BackupFaultsIT {

    private static final String FIRST_DOCUMENT = "(SELECT id FROM document ORDER BY id LIMIT 1)";

    @TempDir
    Path folder;

    @Test
    @AtDepth(Depth.THOROUGH)
    void dataOfTheFirstReleaseAreRestoredWithoutAFalseAlarm() throws Exception {
        Path file = folder.resolve("first.zip");
        Installation.released("a10608f").backup().to(file);

        Result restore = Installation.empty(folder.resolve("data")).run("restore", file);

        assertThat(restore.exitCode()).as(restore.output()).isZero();
    }

    @Test
    void aBackupWithResetSequencesIsRepaired() throws Exception {
        Installation affected = Installation.released(FormatTenIT.COMMIT);
        Map<String, Long> healthy = affected.sequences();
        affected.sql("SELECT setval(quote_ident(sequencename), 1, false) FROM pg_sequences");
        Path file = folder.resolve("affected.zip");
        affected.backup().to(file);

        Installation restored = Installation.empty(folder.resolve("data"));
        Result restore = restored.run("restore", file);

        assertThat(restore.exitCode()).as(restore.output()).isZero();
        assertThat(restored.sequences()).containsAllEntriesOf(healthy).containsEntry("initiative_reference", 13L);

        // a result that got number 1 again after a restore must count as the latest one
        restored.sql("""
                INSERT INTO business_commitment_result (id, commitment, kept, words, person, at, number) OVERRIDING SYSTEM VALUE
                SELECT gen_random_uuid(), commitment, 'NO', 'latest', person, past_change() + interval '9 years', 1 FROM business_commitment_result LIMIT 1
                """);
        restored.sql(Files.readString(Path.of("src/main/resources/db/migration/V900__sequences_after_restore.sql")));
        assertThat(restored.sql("SELECT words || number FROM business_commitment_result ORDER BY number DESC LIMIT 1"))
                .containsExactly("latest4");
        assertThat(restored.sequences()).containsEntry("business_commitment_result_number_seq", 5L);
    }

    @Test
    void aBackupIsRefusedWithoutTheCheckpointsOfItsDatabase() throws Exception {
        Installation real = Installation.released(FormatTenIT.COMMIT);
        Path backups = folder.resolve("backups");
        Path stale = folder.resolve("stale");
        FileSystemUtils.copyRecursively(real.data(), stale);
        Files.delete(stale.resolve("checkpoints/00000004.json"));
        Map<Path, String> wrong = Map.of(
                folder.resolve("nowhere"),
                "has no checkpoints",
                Path.of("src/test/resources/released/a10608f/data"),
                "another installation",
                stale,
                "lacks checkpoint 4");

        wrong.forEach((data, reason) -> {
            Result backup = new Installation(real.database(), data).run("backup", backups);
            assertThat(backup.exitCode()).isOne();
            assertThat(backup.output()).contains(reason, "--hito.data-dir");
        });
        assertThat(backups).doesNotExist();
    }

    @Test
    void checkAndRestoreNameMissingCheckpointsAChangedBallotAndAChangedFile() throws Exception {
        Installation real = Installation.released(FormatTenIT.COMMIT);
        real.sql("UPDATE council_ballot SET vote = 'REJECT' WHERE (round, seat) ="
                + " (SELECT round, seat FROM council_ballot WHERE vote = 'APPROVE' LIMIT 1)");
        real.sql("UPDATE document SET content = set_byte(content, 20, 0) WHERE id = " + FIRST_DOCUMENT);
        Path file = folder.resolve("faulty.zip");
        new Installation(real.database(), folder.resolve("nowhere")).backup().beforeUpgrade(file);

        Installation target = Installation.empty(folder.resolve("data"));
        Result check = target.run("check", file);
        Result restore = target.run("restore", file);

        String[] problems = {"Checkpoints are missing", "type 'ballot'", "type 'file'"};
        assertThat(check.output()).contains(problems).doesNotContain("REJECT");
        assertThat(check.exitCode()).isOne();
        assertThat(restore.output()).contains(problems).doesNotContain("Everything is as it was");
        assertThat(restore.exitCode()).isEqualTo(3);
        assertThat(target.sql("SELECT id FROM initiative")).hasSize(12);
    }

    @Test
    void aNightlyBackupNamesWhatIsWrongWithItsEvidenceFiles() throws Exception {
        Installation real = Installation.released(FormatTenIT.COMMIT);
        var hashes = real.sql("SELECT DISTINCT sha256 FROM document WHERE id <> " + FIRST_DOCUMENT + " LIMIT 2");
        real.sql("UPDATE document SET content = '' WHERE id = " + FIRST_DOCUMENT);
        Path file = folder.resolve("nightly/backup.zip");
        real.backup().sharingEvidence(file);
        Path damaged = Files.writeString(stored(hashes.get(0)), "damaged");
        Files.delete(stored(hashes.get(1)));

        Installation target = Installation.empty(folder.resolve("data"));
        Result check = target.run("check", file);
        Result alone = target.run("restore", Files.copy(file, folder.resolve("alone.zip")));

        assertThat(check.exitCode()).isOne();
        assertThat(check.output())
                .contains(damaged.toString(), "is damaged", "is missing", "had been changed")
                .doesNotContain("A record of type");
        assertThat(alone.exitCode()).isOne();
        assertThat(alone.output()).contains("copy it together with the zip file");
    }

    @Test
    void aFlippedByteInTheArchiveStopsTheRestore() throws Exception {
        Installation empty = Installation.empty(folder.resolve("data"));
        Path file = folder.resolve("backup.zip");
        Installation.released(FormatTenIT.COMMIT).backup().to(file);
        try (FileSystem zip = FileSystems.newFileSystem(file, Map.of("noCompression", "true"))) {
            Path people = zip.getPath("tables/person.copy");
            String rows = Files.readString(people);
            Files.delete(people);
            Files.writeString(people, rows.replace("\tcouncil1\t", "\tcouncil1-A\t"));
        }
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(file, bytes.replace("council1-A", "council1-B"), StandardCharsets.ISO_8859_1);

        Result restore = empty.run("restore", file);

        assertThat(restore.output()).contains("tables/person.copy is damaged");
        assertThat(restore.exitCode()).isOne();
    }

    private Path stored(String sha256) {
        return folder.resolve("nightly/evidence/" + sha256.substring(0, 2) + "/" + sha256);
    }
}
