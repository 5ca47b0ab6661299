package org.hito.assurance.proof;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.assurance.proof.UnpackedProof.Verdict;
import org.hito.audit.Checkpoints;
import org.hito.audit.ExportedCheckpoint;
import org.hito.identity.People;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.util.HtmlUtils;

/**
 * Exports proofs (ZIP files for auditors) of all demonstration data, as a whole and by initiative, and checks that they
 * verify offline.
 */
@DemoTest
@AtDepth(Depth.THOROUGH)
class WholeProofIT {

    private static final Pattern LINK = Pattern.compile("href=\"([^\"#:]+)");

    @Autowired
    Proofs proofs;

    @Autowired
    Checkpoints checkpoints;

    @Autowired
    As as;

    @Autowired
    People people;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ProofContentsLoader proofContentsLoader;

    @Autowired
    CommunityProofScope communityProofScope;

    @Autowired
    PlatformTransactionManager transactions;

    @TempDir
    Path folder;

    @Test
    void communityProofVerifiesAndContainsTheCheckpointsCitedInSignedMinutes() throws Exception {
        String printed = jdbc.queryForObject(
                "SELECT checkpoint FROM council_minutes WHERE checkpoint IS NOT NULL ORDER BY number LIMIT 1",
                String.class);
        for (int i = 0; i < 10; i++) {
            as.bearer("director");
            checkpoints.make();
        }

        UnpackedProof proof = fits(proof("auditor", null));

        assertThat(proof.files().stream().filter(it -> it.startsWith("decisions/")))
                .as("a page of each item on which a vote ended, decided or not, in each language")
                .hasSize(2
                        * jdbc.queryForObject(
                                "SELECT count(DISTINCT item) FROM council_round WHERE status <> 'OPEN'",
                                Integer.class));
        List<Map<String, Object>> undecided = jdbc.queryForList("""
                SELECT DISTINCT ON (r.item) r.id, count(*) OVER (PARTITION BY r.item) AS votes FROM council_round r
                WHERE r.status <> 'OPEN' AND NOT EXISTS (SELECT 1 FROM council_round d WHERE d.item = r.item AND d.status = 'CLOSED')
                ORDER BY r.item, r.closed_at DESC
                """);
        assertThat(undecided).extracting(it -> it.get("votes")).contains(2L);
        for (Map<String, Object> ended : undecided) {
            String page = "decisions/" + ended.get("id") + ".html";
            assertThat(proof.text("index.html")).contains("href=\"" + page + "\"");
            assertThat(proof.text(page).split("votación terminada el", -1))
                    .as("each of its votes: " + page)
                    .hasSize(1 + ((Number) ended.get("votes")).intValue());
        }
        assertThat(proof.files().stream().filter(it -> it.matches("decisions/[^.]+\\.html")))
                .as("each vote tells what was asked, also where it was asked before")
                .isNotEmpty()
                .allSatisfy(page -> assertThat(proof.text(page).split("Solicitud al consejo", -1))
                        .hasSameSizeAs(proof.text(page).split("votación terminada el", -1)));
        List<Map<String, Object>> attached = jdbc.queryForList("""
                SELECT r.id AS round, f.id AS file FROM creation_dossier d JOIN council_round r ON r.item = d.item
                JOIN document f ON position('"' || f.id || '"' IN d.content) > 0
                """);
        List<String> files = proof.files();
        assertThat(attached.stream().filter(it -> files.contains("decisions/" + it.get("round") + ".html")))
                .as("files of a dossier stand with its decision")
                .isNotEmpty()
                .allSatisfy(it -> assertThat(proof.text("decisions/" + it.get("round") + ".html"))
                        .contains("href=\"../files/" + it.get("file")));
        assertThat(proof.text("index.html"))
                .contains("Consejo Promotor", "href=\"decisions/")
                .as("what is voted on now")
                .contains("votación abierta hasta el");
        assertThat(proof.text("index.en.html")).contains(".en.html\"").doesNotContain("??");
        assertThat(leadNowhere(proof)).isEmpty();
        assertThat(proof.text("index.html"))
                .as("files of one name say of what they are, by whom and of which day")
                .containsPattern(
                        ">Cumplimiento de la condición.pdf</a> <small>[^<]*</small> <small>\\d+ \\w+ \\d{4}: Catalina Arango Mesa presentó");

        for (String table : List.of("operation_paper", "project_sheet")) {
            String paper = "papers/"
                    + jdbc.queryForObject(
                            "SELECT sha256 FROM " + table + " WHERE item IS NOT NULL ORDER BY id LIMIT 1",
                            String.class);
            assertThat(proof.text("files.txt"))
                    .as("what a body had before it, sealed and to read: " + table)
                    .contains(paper + ".json", paper + ".es.html", paper + ".en.html");
            assertThat(proof.text("index.html") + proof.text("index.en.html"))
                    .contains(paper + ".es.html", paper + ".en.html");
            String name = JsonPath.read(
                    proof.text(paper + ".json"), table.equals("project_sheet") ? "$.name" : "$.actions[0].name");
            assertThat(HtmlUtils.htmlUnescape(proof.text(paper + ".es.html"))).contains(name);
            assertThat(proof.text(paper + ".en.html"))
                    .contains(table.equals("project_sheet") ? ">Decisions<" : ">Plan<")
                    .doesNotContain("??");
        }

        Verdict unknown = proof.verify("0".repeat(64));
        assertThat(unknown.exitCode()).isEqualTo(2);
        assertThat(unknown.output())
                .contains("Everything matches", "NOT COMPARED")
                .doesNotContain("FAILED");

        ExportedCheckpoint kept =
                checkpoints.numbered(checkpoints.covering(Map.of("system", 1L)).get(0));
        Path file = Files.writeString(folder.resolve("kept.json"), kept.content());
        Verdict compared = proof.verify(printed.replaceFirst(".* ", ""), file.toString());
        assertThat(compared.output()).contains("Coincide / Matches: " + file);
        assertThat(compared.exitCode()).isZero();
    }

    /** Returns the links on the proof's pages whose targets are missing from the proof. */
    private static Set<String> leadNowhere(UnpackedProof proof) throws Exception {
        Set<String> lost = new TreeSet<>();
        for (String page : proof.files()) {
            if (page.endsWith(".html") && !page.startsWith("files/")) {
                Path at = proof.folder().resolve(page);
                LINK.matcher(Files.readString(at))
                        .results()
                        .map(it -> it.group(1))
                        .filter(it -> !Files.exists(at.resolveSibling(it)))
                        .forEach(it -> lost.add(page + ": " + it));
            }
        }
        return lost;
    }

    @Test
    void theIndexOfADecisionNamesTheSubstituteWhoVoted() throws Exception {
        Map<String, Object> voted = jdbc.queryForMap("""
                SELECT b.round, p.display_name AS name FROM council_ballot b
                JOIN council_round_seat s ON s.round = b.round AND s.seat = b.seat AND s.substitute = b.person
                JOIN council_round r ON r.id = b.round AND r.outcome IS NOT NULL JOIN person p ON p.id = b.person
                WHERE b.withdrawn_at IS NULL ORDER BY b.round LIMIT 1
                """);
        UUID auditor = people.findByUsername("auditor").orElseThrow().id();
        UnpackedProof proof =
                fits(currentUser.as(ActingUser.person(auditor), () -> proofs.ofDecision((UUID) voted.get("round"))));
        assertThat(proof.text("index.html")).contains("Votó " + voted.get("name") + ", suplente");
        assertThat(proof.text("index.en.html")).contains("Cast by " + voted.get("name") + ", substitute");
    }

    /** The index shows the question put to the council and how votes were cast, as the round's page does. */
    @Test
    void theIndexOfADecisionSaysWhatWasAskedAndHowVotesWereGiven() throws Exception {
        Map<String, Object> shown = jdbc.queryForMap("""
                SELECT r.id, r.text FROM council_round r JOIN council_item i ON i.id = r.item
                WHERE r.outcome IS NOT NULL AND NOT i.secret
                  AND EXISTS (SELECT 1 FROM council_ballot b WHERE b.round = r.id AND b.way = 'HAND' AND b.withdrawn_at IS NULL)
                ORDER BY r.id LIMIT 1
                """);
        UUID auditor = people.findByUsername("auditor").orElseThrow().id();
        String index = fits(currentUser.as(ActingUser.person(auditor), () -> proofs.ofDecision((UUID) shown.get("id"))))
                .text("index.html");
        assertThat(HtmlUtils.htmlUnescape(index))
                .contains(
                        "Solicitud al consejo",
                        String.valueOf(shown.get("text")).lines().findFirst().orElseThrow())
                .contains("<small>a mano alzada</small>", "votación terminada el");
    }

    /** The index shows the condition, its status, its deadline, and the evidence with its files. */
    @Test
    void theIndexOfADecisionNamesItsConditions() throws Exception {
        Map<String, Object> met = jdbc.queryForMap("""
                SELECT round, text, shown, evidence FROM council_condition
                WHERE status = 'MET' AND shown IS NOT NULL ORDER BY length(evidence) DESC, id LIMIT 1
                """);
        UUID auditor = people.findByUsername("auditor").orElseThrow().id();
        UnpackedProof proof =
                fits(currentUser.as(ActingUser.person(auditor), () -> proofs.ofDecision((UUID) met.get("round"))));
        assertThat(proof.text("index.html"))
                .contains(
                        "Condiciones",
                        HtmlUtils.htmlEscape((String) met.get("text"), "UTF-8"),
                        HtmlUtils.htmlEscape((String) met.get("shown"), "UTF-8"),
                        "Cumplida",
                        "hasta el ");
        assertThat(proof.text("index.en.html")).contains("Conditions", "Met", "until ");
        assertThat(JsonPath.<List<String>>read(String.valueOf(met.get("evidence")), "$"))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(proof.text("index.html")).contains("href=\"files/" + file));
        assertThat(leadNowhere(proof)).isEmpty();
    }

    /** Documents are loaded one at a time as they are written. The data collected beforehand only refer to them. */
    @Test
    void manyLargeDossiersTakeNoMoreMemoryThanFew() {
        assertThat(heldWith(8) - heldWith(0))
                .as("bytes that 8 dossiers of 2 MB more keep in memory")
                .isLessThan(1L << 20);
    }

    private long heldWith(int dossiers) {
        return Objects.requireNonNull(new TransactionTemplate(transactions).execute(status -> {
            status.setRollbackOnly();
            jdbc.update("""
                    INSERT INTO creation_dossier (id, initiative, phase, round, item, content, sha256, at)
                    SELECT gen_random_uuid(), (SELECT id FROM initiative WHERE demo LIMIT 1), 'STRATEGY', 1000 + n, gen_random_uuid(),
                      repeat('0123456789abcdef', 131072), '', past_change() FROM generate_series(1, ?) n
                    """, dossiers);
            ProofContents gathered = proofContentsLoader.of(everything());
            assertThat(gathered.scope().dossiers()).hasSizeGreaterThan(dossiers);
            long held = RetainedSize.by(gathered);
            assertThat(held).as("what the demonstration alone holds").isGreaterThan(100_000);
            return held;
        }));
    }

    private ProofScope everything() {
        UUID auditor = people.findByUsername("auditor").orElseThrow().id();
        return currentUser.as(ActingUser.person(auditor), communityProofScope::all);
    }

    @Test
    void initiativeProofDownloadedByItsDirectorVerifies() throws Exception {
        for (String id : jdbc.queryForList(
                "SELECT id::text FROM initiative WHERE demo ORDER BY name LIMIT ?", String.class, Depth.of(1, 3))) {
            fits(proof("director", UUID.fromString(id)));
        }
    }

    @Test
    void proofOfEveryDecisionKindContainsVotesDocumentsFormsAndModels() throws Exception {
        List<Map<String, Object>> decisions = jdbc.queryForList("""
                SELECT DISTINCT ON (i.kind, i.phase) r.id, i.id AS item, i.kind, i.papers::text, caller.key AS caller,
                  (SELECT count(*) FROM council_ballot b JOIN council_round o ON o.id = b.round WHERE o.item = i.id) AS ballots
                FROM council_item i JOIN council_round r ON r.item = i.id JOIN engine_process p ON p.about = i.id::text
                LEFT JOIN engine_process caller ON caller.id = p.caller
                WHERE NOT EXISTS (SELECT 1 FROM council_round o WHERE o.item = i.id AND o.outcome IS NULL)
                ORDER BY i.kind, i.phase, r.opened_at
                """);
        assertThat(decisions).extracting(it -> it.get("kind")).contains("MILESTONE", "PROJECT", "YEAR", "STRATEGIC");
        UUID auditor = people.findByUsername("auditor").orElseThrow().id();
        Set<Object> kinds = new HashSet<>();
        for (Map<String, Object> decision : decisions) {
            // the default build takes one phase of each kind
            if (!kinds.add(decision.get("kind")) && !Depth.isThorough()) {
                continue;
            }
            UnpackedProof proof = fits(
                    currentUser.as(ActingUser.person(auditor), () -> proofs.ofDecision((UUID) decision.get("id"))));
            String files = proof.text("files.txt");
            for (String paper : JsonPath.<List<String>>read(String.valueOf(decision.get("papers")), "$[*].sha256")) {
                assertThat(files).as("paper of " + decision).contains(paper);
            }
            assertThat(proof.text("records.jsonl").lines().filter(it -> it.contains("\"at\":\"data/vote\"")))
                    .as("votes of " + decision)
                    .hasSize(((Number) decision.get("ballots")).intValue());
            assertThat(files)
                    .as("forms and models of " + decision)
                    .containsPattern("models/vote-on-milestone-\\d+\\.form")
                    .containsPattern("models/council-approval-\\d+\\.bpmn");
            if (decision.get("caller") != null) {
                assertThat(files).containsPattern("models/" + decision.get("caller") + "-\\d+\\.bpmn");
            }
        }
    }

    private Proofs.Proof proof(String username, UUID initiative) {
        UUID person = people.findByUsername(username).orElseThrow().id();
        return currentUser.as(
                ActingUser.person(person),
                () -> initiative == null ? proofs.ofEverything() : proofs.ofInitiative(initiative));
    }

    /** Writes the proof without a signed-in user, as the background job does, and verifies it. */
    private UnpackedProof fits(Proofs.Proof proof) throws Exception {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        proof.writeTo(zip, percent -> {});
        UnpackedProof unpacked = UnpackedProof.of(zip.toByteArray(), folder.resolve(proof.file()));
        Verdict verdict = unpacked.verify();
        assertThat(verdict.output()).contains("Everything matches");
        assertThat(verdict.exitCode()).isZero();
        assertThat(unpacked.text("index.html")).doesNotContain("id=\"spoiled\"");
        assertThat(unpacked.text("README.txt")).startsWith("PRUEBA DE HITO");
        return unpacked;
    }
}
