package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.assurance.proof.UnpackedProof;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Checks in a browser that an auditor can download the proof of a council decision (a ZIP file) in three clicks, and
 * that the HTML page inside it verifies it offline.
 */
@BrowserTest
@AtDepth(Depth.THOROUGH)
class ProofInBrowserIT {

    private static final double PATIENCE = 120_000;

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    @TempDir
    Path folder;

    @Test
    void proofIsDownloadedAndVerifiedOffline() throws Exception {
        String round = jdbc.queryForObject(
                "SELECT r.id::text FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.outcome = 'APPROVED'"
                        + " AND i.phase IS NOT NULL ORDER BY r.opened_at LIMIT 1",
                String.class);
        UnpackedProof proof;
        try (Visitor auditor = Visitor.withSession(port, Screen.DESK, as.session("auditor"))) {
            auditor.open("/rounds/" + round);
            auditor.press("main a[href$='/proof']");
            auditor.press("#kept button");
            Locator taken = auditor.page.locator("#kept a[download]");
            assertThat(taken).isVisible(new IsVisibleOptions().setTimeout(PATIENCE));
            byte[] zip = auditor.file(String.valueOf(taken.getAttribute("href")));
            assertThat(auditor.text()).contains(DigestUtils.sha256Hex(zip));
            auditor.assertNoPageProblems();
            proof = UnpackedProof.of(zip, folder);
            assertThat(auditor.text())
                    .contains(DigestUtils.sha256Hex(Files.readAllBytes(folder.resolve("Verify.java"))));
        }
        try (Visitor outsider = new Visitor(port, Screen.DESK)) {
            outsider.page.navigate(folder.resolve("index.html").toUri().toString());
            outsider.page.locator("a[href='check.html']").click();
            says(outsider, "Everything matches");

            Path changed = folder.resolve("records.jsonl");
            Files.writeString(changed, Files.readString(changed).replaceFirst("APPROVE", "REJECT!"));
            says(outsider, "Does not match files.txt: records.jsonl");
        }
        assertThat(proof.verify().output()).contains("records.jsonl");
    }

    @Test
    void aSampleIsOfferedWithItsHashAndCheckedAsAWhole() throws Exception {
        try (Visitor auditor = Visitor.withSession(port, Screen.DESK, as.session("auditor"))) {
            auditor.open("/audit/sample?seed=uno&size=2&from=2020-01-01&to=2199-01-01");
            auditor.press("main form[action*='/sample/proof'] button");
            Locator taken = auditor.page.locator("#kept a[download]");
            assertThat(taken).isVisible(new IsVisibleOptions().setTimeout(PATIENCE));
            byte[] zip = auditor.file(String.valueOf(taken.getAttribute("href")));
            assertThat(auditor.text()).contains(DigestUtils.sha256Hex(zip));
            auditor.assertNoPageProblems();
            UnpackedProof.of(zip, folder);
            assertThat(auditor.text())
                    .contains(DigestUtils.sha256Hex(Files.readAllBytes(folder.resolve("Verify.java"))));
        }
        try (Visitor outsider = new Visitor(port, Screen.DESK)) {
            outsider.page.navigate(folder.resolve("check.html").toUri().toString());
            says(outsider, "Everything matches");
            Path changed = folder.resolve("002/records.jsonl");
            Files.writeString(changed, Files.readString(changed) + "{}");
            says(outsider, "Does not match files.txt: 002/records.jsonl");
        }
    }

    @Test
    void aSampleOfExpensesIsDrawnAgainInTheBrowser() throws Exception {
        try (Visitor auditor = Visitor.withSession(port, Screen.DESK, as.session("auditor"))) {
            auditor.open("/audit/sample?of=expenses&seed=uno&from=2020-01-01");
            auditor.assertNoPageProblems();
            auditor.press("main form[action*='/sample/proof'] button");
            Locator download = auditor.page.locator("#kept a[download]");
            assertThat(download).isVisible(new IsVisibleOptions().setTimeout(PATIENCE));
            UnpackedProof.of(auditor.file(String.valueOf(download.getAttribute("href"))), folder);
        }
        try (Visitor outsider = new Visitor(port, Screen.DESK)) {
            outsider.page.navigate(folder.resolve("check.html").toUri().toString());
            says(outsider, "Everything matches");
            assertThat(outsider.page.locator("#compare")).containsText("The sample matches");
        }
    }

    private void says(Visitor outsider, String verdict) {
        outsider.page.locator("#folder").setInputFiles(folder);
        assertThat(outsider.page.locator("#verdict"))
                .containsText(verdict, new ContainsTextOptions().setTimeout(PATIENCE));
    }
}
