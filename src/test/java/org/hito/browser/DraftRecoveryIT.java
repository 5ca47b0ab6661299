package org.hito.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Locator;
import java.util.UUID;
import org.hito.browser.Visitor.Screen;
import org.hito.creation.phase.CreationFixture;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Something goes wrong while a director types, and she keeps her text. Each test has an initiative of its own. */
@BrowserTest
@AtDepth(Depth.CI)
class DraftRecoveryIT {

    private static final String HYPOTHESIS = "textarea[name=hypothesis]";
    private static final String COMMENT = "form[action^='/comments/tasks/']:has(textarea)";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    JdbcClient jdbc;

    private CreationFixture.Stage stage;
    private UUID colleague;
    private String task;

    @BeforeEach
    void register() {
        stage = creation.registered();
        colleague = creation.member(stage, "PROFESSIONAL");
        task = "/tasks/" + creation.open(stage).get(0).id();
    }

    @Test
    void savingGoesOnAfterTheSessionEndsInTheMiddleOfTyping() {
        try (Visitor director = visitor(Screen.PHONE, stage.director())) {
            director.page.locator(HYPOTHESIS).pressSequentially("Before");
            awaitStatus(director, "saved");
            director.signOut();
            director.page.locator(HYPOTHESIS).pressSequentially(" and after");
            director.page.mouse().wheel(0, 600);

            assertThat(awaitStatus(director, "signed-out")).isInViewport();
            director.assertNoPageProblems();
            director.press("[data-draft-status] ~ .actions [value=draft]");
            assertThat(director.page.inputValue(HYPOTHESIS)).isEqualTo("Before and after");

            signInElsewhere(director, colleague);
            awaitStatus(director, "other-account");
            assertThat(draft()).doesNotContain("and after");

            signInElsewhere(director, stage.director());
            awaitStatus(director, "saved");
            assertThat(draft()).contains("Before and after");
            director.press("[name=_action][value=draft]");
            assertThat(director.text()).contains("Draft saved.");
        }
    }

    @Test
    void unsavedTextComesBackAfterSigningInInTheSameTabButNotForAnotherAccount() {
        try (Visitor director = visitor(Screen.DESK, stage.director())) {
            director.page.onDialog(Dialog::accept);
            typeSignedOut(director, "Solo de ella");
            director.useSession(session(colleague)).open(task);
            assertThat(director.page.inputValue(HYPOTHESIS)).isEmpty();
            assertThat(director.page.evaluate("JSON.stringify(sessionStorage)").toString())
                    .doesNotContain("Solo");

            director.useSession(session(stage.director())).open(task);
            typeSignedOut(director, "Una página entera");
            director.useSession(session(stage.director())).open(task);

            awaitStatus(director, "restored");
            assertThat(director.page.inputValue(HYPOTHESIS)).isEqualTo("Una página entera");
        }
    }

    @Test
    void savingGoesOnWhenTheConnectionIsBack() {
        try (Visitor director = visitor(Screen.DESK, stage.director())) {
            director.page.context().setOffline(true);
            director.page.fill(HYPOTHESIS, "Sin red");
            awaitStatus(director, "offline");

            director.page.context().setOffline(false);

            awaitStatus(director, "saved");
            assertThat(draft()).contains("Sin red");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommentKeepsItsTextThroughAnEndedSession(boolean script) {
        try (Visitor director = visitor(script ? Screen.DESK : Screen.PLAIN, stage.director())) {
            director.page.locator(COMMENT + " textarea").fill("Falta el acta\nde ayer");
            director.signOut();
            director.press(COMMENT + " button[type=submit]");
            assertThat(director.text()).contains("Su sesión terminó", "Falta el acta\nde ayer");

            if (script) {
                director.assertNoPageProblems();
            }

            director.useSession(session(stage.director())).press("#unsent button");
            if (!script) {
                assertThat(director.text()).contains("Ya puede enviarlo");
                director.press("#unsent button");
            }

            assertThat(director.path()).startsWith(task);
            assertThat(director.text()).contains("Falta el acta");
        }
    }

    @Test
    void twoWritersCompareTheirTextsAndTheSlowerOneKeepsHersAfterTheCompletion() {
        try (Visitor hers = visitor(Screen.DESK, stage.director());
                Visitor his = visitor(Screen.PHONE, colleague)) {
            hers.page.fill(HYPOTHESIS, "Texto de ella");
            awaitStatus(hers, "saved");
            his.page.fill(HYPOTHESIS, "His text");
            his.press(awaitStatus(his, "conflict").locator("button:visible"));
            assertThat(his.page.locator("#draft-review").innerText()).contains("Texto de ella", "His text");
            his.assertNoPageProblems();
            his.page.check("#draft-review [value=BOTH]");
            his.press("#draft-review button");
            assertThat(his.page.inputValue(HYPOTHESIS)).isEqualTo("His text\n\nTexto de ella");

            String evidence = creation.upload(stage);
            creation.work(
                    stage,
                    data -> data.retain("hypothesis", "whyHere")
                            .putArray("evidence")
                            .add(evidence));
            his.page.fill("textarea[name=whyHere]", "Too late");
            his.press(awaitStatus(his, "closed").locator("button:visible"));
            assertThat(his.page.locator("#late-input").innerText()).contains("Too late");
            his.assertNoPageProblems();
            his.press("#late-input button");

            assertThat(his.path()).endsWith("/correction");
            assertThat(his.page.inputValue("textarea[name=whyHere]")).isEqualTo("Too late");
        }
    }

    private Visitor visitor(Screen screen, UUID person) {
        return Visitor.withSession(port, screen, session(person)).open(task);
    }

    private String session(UUID person) {
        return as.cookie(person).getValue();
    }

    /** A sign-in replaces the session and the CSRF token. The user then returns to this tab. */
    private void signInElsewhere(Visitor visitor, UUID person) {
        visitor.useSession(session(person)).page.evaluate("window.dispatchEvent(new Event('focus'))");
    }

    private static void typeSignedOut(Visitor visitor, String text) {
        visitor.signOut();
        visitor.page.fill(HYPOTHESIS, text);
        awaitStatus(visitor, "signed-out");
    }

    private static Locator awaitStatus(Visitor visitor, String state) {
        Locator status = visitor.page.locator("[data-draft-status=" + state + "]");
        status.waitFor();
        return status;
    }

    private String draft() {
        return jdbc.sql("SELECT data FROM inbox_draft WHERE '/tasks/' || task = ?")
                .param(task)
                .query(String.class)
                .single();
    }
}
