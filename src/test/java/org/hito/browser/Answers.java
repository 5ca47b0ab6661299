package org.hito.browser;

import com.microsoft.playwright.options.FilePayload;
import java.util.List;
import org.hito.testing.Pdfs;
import org.hito.testing.TestClock;

/** Fills in forms with whatever answers are needed to continue. */
final class Answers {

    static final FilePayload PDF = new FilePayload("soporte.pdf", "application/pdf", Pdfs.blank());

    private static final int MOST_TRIES = 5;

    /**
     * Fills in the remaining required fields with the first option, today's date, a text, or a number that is valid on the
     * second try.
     */
    private static final String ANSWER = """
            today => {
              for (const field of document.querySelectorAll('#form-fields [aria-required=true]:not([role]):not([type=file])')) {
                const wrong = field.getAttribute('aria-invalid') === 'true';
                if (field.type === 'checkbox') { field.checked = true; continue; }
                if (field.value && !wrong) continue;
                if (field.tagName === 'SELECT') field.value = [...field.options].find(it => it.value)?.value ?? '';
                else if (field.type === 'date') field.value = today;
                else if (field.inputMode) field.value = field.value === '10' ? '2024' : '10';
                else field.value = wrong && field.value ? '1082' : 'Respuesta de quien conoce la región';
              }
              for (const group of document.querySelectorAll('#form-fields fieldset.hf-choices:not(.hf-offers *)')) {
                if (!group.querySelector('input:checked')) group.querySelector('input[type=radio],input[type=checkbox]')?.click();
              }
            }
            """;

    /** A long form is submitted from its last section. */
    private static final String LAST_PART = "document.querySelector('.hf-steps li:last-child a')?.click()";

    private Answers() {}

    /** Fills in and submits the form until the page moves on. Answers survive a rejection, so a few tries are enough. */
    static void submit(Visitor visitor, String button) {
        String before = page(visitor);
        for (int attempt = 0; attempt < MOST_TRIES; attempt++) {
            answer(visitor);
            visitor.page.evaluate(LAST_PART);
            visitor.press(button);
            if (!page(visitor).equals(before)
                    || visitor.page.locator("#form-errors").count() == 0) {
                return;
            }
        }
        throw new AssertionError(
                before + ": " + visitor.page.locator("#form-errors").innerText());
    }

    /** Fills in the remaining required fields, and uploads files where they are missing. */
    static void answer(Visitor visitor) {
        visitor.expandOptionalFields();
        visitor.page.evaluate(ANSWER, TestClock.today().toString());
        // A file is saved immediately, which removes its field from this selection.
        List<String> asking = visitor
                .page
                .locator("#form-fields .hf-field:not(:has(.hf-document)) > input[type=file][aria-required=true]")
                .all()
                .stream()
                .map(it -> it.getAttribute("name"))
                .toList();
        for (String name : asking) {
            visitor.choose("input[type=file][name='" + name + "']", PDF);
        }
    }

    /** Fills in and submits the form for a visitor without JavaScript. */
    static void submit(PlainVisitor visitor, PlainForm form) {
        String before = visitor.path();
        PlainForm next = form;
        for (int attempt = 0; attempt < MOST_TRIES; attempt++) {
            visitor.send(next.answer(), "complete");
            if (!visitor.path().equals(before) || visitor.errors().isEmpty()) {
                return;
            }
            next = visitor.form();
        }
        throw new AssertionError(before + ": " + visitor.errors());
    }

    /** Returns the path without its fragment, because a step of the form is not a separate page. */
    private static String page(Visitor visitor) {
        return visitor.path().split("#")[0];
    }
}
