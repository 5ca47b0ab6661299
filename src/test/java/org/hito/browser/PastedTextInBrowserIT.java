package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import org.hito.browser.Visitor.Screen;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.PastedTexts;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Pastes long texts and Word's symbols into the fields of a real browser. */
@BrowserTest
@AtDepth(Depth.CI)
class PastedTextInBrowserIT {

    private static final String HOLD = "form[action='/retention/holds']";

    @LocalServerPort
    int port;

    @Autowired
    As as;

    @Test
    void aLongTextStaysWholeAndItsMessageFollowsTheTyping() {
        try (Visitor admin = Visitor.withSession(port, Screen.DESK, as.session("admin"))) {
            Locator field = reasonOfAHold(admin);
            Locator message = admin.page.locator(HOLD + " .length-error");

            paste(admin, field, PastedTexts.tooLong());

            assertThat(field.inputValue()).isEqualTo(PastedTexts.tooLong());
            assertThat(message.innerText())
                    .isEqualTo("Escriba como máximo 4.000 caracteres; lleva 4.306")
                    .isEqualTo(admin.page.textContent("#length-announcer"));
            assertThat(field.getAttribute("aria-describedby")).contains(message.getAttribute("id"));
            assertThat(field.evaluate("it => it.form.checkValidity()")).isEqualTo(false);
            admin.assertNoPageProblems();

            paste(admin, field, " " + "e\u0301👍\u200bb\r\n".repeat(1000) + "x\n");
            assertThat(message.innerText()).endsWith("lleva 4.001");
            admin.page.keyboard().press("Backspace");
            admin.page.keyboard().press("Backspace");

            assertThat(message.count()).isZero();
            assertThat(field.getAttribute("aria-invalid")).isNull();
            assertThat(field.evaluate("it => it.form.checkValidity()")).isEqualTo(true);
        }
    }

    @Test
    void withoutScriptTheRefusedTextIsInViewAndHasTheFocus() {
        try (Visitor admin = Visitor.withSession(port, Screen.PLAIN, as.session("admin"))) {
            Locator field = reasonOfAHold(admin);
            paste(admin, field, PastedTexts.tooLong());

            admin.press(HOLD + " button");

            assertThat(field.inputValue()).isEqualTo(PastedTexts.tooLong());
            assertThat(admin.page.innerText(HOLD + " textarea:focus + .length-error"))
                    .endsWith("lleva 4.306");
        }
    }

    @Test
    void theMessageOfARefusedCamundaFormGoesWhenTheTextFits() {
        try (Visitor director = Visitor.withSession(port, Screen.DESK, as.session("director"))) {
            Locator field = director.open("/initiatives/new").page.locator("input[name=name]");
            Locator messages = director.page.locator(":is(.length-error, .hf-error):has-text('lleva')");
            paste(director, field, PastedTexts.tooLong());
            assertThat(messages.innerText()).endsWith("lleva 4.306");

            director.press("button[name=_action][value=complete]");

            assertThat(field.inputValue()).isEqualTo(PastedTexts.tooLong());
            assertThat(messages.count()).isOne();
            paste(director, field, "Panela de la montaña");
            assertThat(messages.count()).isZero();
        }
    }

    @Test
    void aFieldDrawsWordsSymbolsWithTheBundledFont() {
        try (Visitor admin = Visitor.withSession(port, Screen.DESK, as.session("admin"))) {
            Locator field = reasonOfAHold(admin);

            paste(admin, field, PastedTexts.wordBullets());

            admin.page.waitForCondition(() -> Boolean.TRUE.equals(admin.page.evaluate(
                    "[...document.fonts].some(it => it.family.includes('Word Symbols') && it.status === 'loaded')")));
            assertThat(field.inputValue()).contains("\uF0FC\tPuerto cercano");
        }
    }

    private static Locator reasonOfAHold(Visitor admin) {
        admin.open("/retention").page.click("details:has(" + HOLD + ") > summary");
        return admin.page.locator(HOLD + " textarea");
    }

    /** Inserts the text as pasting does, so a {@code maxlength} would cut it. */
    private static void paste(Visitor visitor, Locator field, String text) {
        field.focus();
        visitor.page.keyboard().press("ControlOrMeta+A");
        visitor.page.keyboard().insertText(text);
    }
}
