package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import javax.sql.DataSource;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.hito.audit.commit.CachedSigningKey;
import org.hito.platform.ActingUser;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.TestPostgres;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that any tampering in a whole community is detected and reported. Many changes are made in one transaction that is
 * rolled back, so that few checks cover them all.
 */
@DemoTest
@AtDepth(Depth.THOROUGH)
class ThousandChangesIT {

    /** The minimum. Changes are made in rounds, and a single round has many of them. */
    private static final int IN_THE_TRAIL = Depth.of(1, 960);

    private static final int OFFLINE = Depth.of(8, 40);

    @Autowired
    RecordCheck records;

    @Autowired
    Checkpoints signed;

    @Autowired
    DataSource database;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    JsonMapper json;

    @Autowired
    Clock clock;

    @Value("${spring.datasource.url}")
    String url;

    @Value("${hito.data-dir}")
    Path data;

    @TempDir
    Path folder;

    private final Random random = new Random(17);

    private interface Work {
        void with(TransactionTemplate transaction, JdbcTemplate owner) throws Exception;
    }

    /** Runs the work and rolls it back. Triggers and foreign keys do not stop the owner, who could drop them. */
    private void undone(Work work) throws Exception {
        try (Connection connection = TestPostgres.asSuperuser(url)) {
            SingleConnectionDataSource source = new SingleConnectionDataSource(connection, true);
            TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(source));
            transaction.execute(status -> {
                status.setRollbackOnly();
                TransactionSynchronizationManager.bindResource(database, new ConnectionHolder(connection));
                try {
                    JdbcTemplate owner = new JdbcTemplate(source);
                    owner.execute("SET LOCAL session_replication_role = replica");
                    work.with(transaction, owner);
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                } finally {
                    TransactionSynchronizationManager.unbindResource(database);
                }
                return true;
            });
        }
    }

    /** A separate verification on a copy of the checkpoints, which is discarded along with the changes. */
    private final class Look {

        private final JdbcTemplate owner;
        private final CachedSigningKey key;
        private final Checkpoints checkpoints;
        private final AuditStream stream = AuditStream.body(UUID.randomUUID());

        Look(TransactionTemplate transaction, JdbcTemplate owner, Path to) throws IOException {
            FileSystemUtils.copyRecursively(data.resolve("checkpoints"), to.resolve("checkpoints"));
            this.owner = owner;
            this.key = new CachedSigningKey(to);
            this.checkpoints = new Checkpoints(to, new StreamHeadLog(to), owner, transaction, json, clock);
        }

        List<Verdict> verify() {
            return new AuditLogVerifier(owner, json, checkpoints, clock).verifyAll();
        }

        void tenCheckpoints() {
            for (int i = 0; i < 10; i++) {
                new ChainWriter(owner, key)
                        .append(List.of(new ChainedAuditLog.Pending(
                                AuditEntry.of(stream, "test.later"), ActingUser.PROCESS, clock.instant())));
                checkpoints.make();
            }
        }
    }

    @Test
    void untamperedDataRaiseNoAlarm() throws Exception {
        signed.make();
        undone((transaction, owner) -> {
            Look look = new Look(transaction, owner, folder);
            assertThat(look.verify()).isNotEmpty().allMatch(Verdict::whole);
            look.tenCheckpoints();
            assertThat(look.verify()).isNotEmpty().allMatch(Verdict::whole);
            assertThat(look.checkpoints.alarms()).isEmpty();
            assertThat(records.differences(it -> true)).isEmpty();
        });
    }

    @Test
    void auditLogChangesAreDetectedImmediatelyAndTenCheckpointsLater() throws Exception {
        signed.make();
        List<String> unnamed = new ArrayList<>();
        int[] count = {0, 0};
        while (count[0] < IN_THE_TRAIL) {
            undone((transaction, owner) -> {
                List<AuditLogTampering.Change> changes = new AuditLogTampering(owner, random).change();
                Look look = new Look(transaction, owner, folder.resolve("" + count[1]++));
                for (String when : List.of("at once", "later")) {
                    List<Verdict> found = look.verify();
                    changes.stream().filter(it -> !it.named(found)).forEach(it -> unnamed.add(when + " " + it));
                    assertThat(found.stream().filter(it -> !it.whole()).map(Verdict::stream))
                            .isSubsetOf(changes.stream()
                                    .map(AuditLogTampering.Change::stream)
                                    .toList());
                    look.tenCheckpoints();
                }
                count[0] += changes.size();
            });
        }
        assertThat(unnamed).isEmpty();
    }

    /** The verifier reports only the first problem, so the changes are made one at a time. */
    @Test
    void proofChangesAreDetectedOffline() throws Exception {
        UUID round = new JdbcTemplate(database)
                .queryForObject(
                        "SELECT id FROM council_round WHERE outcome = 'APPROVED' ORDER BY id LIMIT 1", UUID.class);
        byte[] zip = mvc.perform(get("/api/rounds/" + round + "/proof.zip").with(as.person("auditor")))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        UnpackedProof proof = UnpackedProof.of(zip, folder.resolve("proof"));

        assertThat(proof.verify().exitCode()).isZero();
        List<String> files =
                proof.files().stream().filter(it -> !it.equals("Verify.java")).toList();
        for (int i = 0; i < OFFLINE; i++) {
            String name = files.get(random.nextInt(files.size()));
            Path file = proof.folder().resolve(name);
            byte[] before = Files.readAllBytes(file);
            String how = spoil(file, before);
            UnpackedProof.Verdict verdict = proof.verify();
            assertThat(verdict.exitCode()).as(how + " " + name).isOne();
            assertThat(verdict.output()).as(how).contains("ERROR / FAILED").contains(name);
            Files.write(file, before);
        }
        assertThat(proof.verify().exitCode()).isZero();
    }

    private String spoil(Path file, byte[] content) throws IOException {
        int at = random.nextInt(content.length);
        String text = new String(content, StandardCharsets.ISO_8859_1);
        List<String> lines = new ArrayList<>(List.of(text.split("(?<=\n)")));
        int line = random.nextInt(lines.size());
        int other = random.nextInt(lines.size());
        switch (random.nextInt(4)) {
            case 0 -> {
                Files.delete(file);
                return "deleted";
            }
            case 1 -> lines.add(line, lines.get(other));
            case 2 -> Collections.swap(lines, line, other);
            default -> lines.set(0, "");
        }
        byte[] changed = String.join("", lines).getBytes(StandardCharsets.ISO_8859_1);
        if (lines.get(0).isEmpty() || Arrays.equals(changed, content)) {
            changed = content.clone();
            changed[at] ^= (byte) (1 << random.nextInt(7));
        }
        Files.write(file, changed);
        return "changed";
    }
}
