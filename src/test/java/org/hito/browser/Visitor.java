package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.PlaywrightException;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.RequestOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.hito.testing.TestClock;

/** A user with a real browser, who signs in, opens pages and records the browser's errors. */
class Visitor implements AutoCloseable {

    private static final int MOST_ATTEMPTS = 4;

    /** A visitor's browser settings. */
    record Screen(String language, ColorScheme theme, int width, boolean script) {
        static final Screen DESK = new Screen("es", ColorScheme.LIGHT, 1280, true);
        static final Screen PHONE = new Screen("en", ColorScheme.DARK, 390, true);
        static final Screen PLAIN = new Screen("es", ColorScheme.LIGHT, 1280, false);

        /** Each page is checked on two screens. Each pair covers both languages, both colour schemes and both widths. */
        static final List<List<Screen>> PAIRS = List.of(
                List.of(DESK, PHONE),
                List.of(
                        new Screen("es", ColorScheme.DARK, 390, true),
                        new Screen("en", ColorScheme.LIGHT, 1280, true)));

        static final List<Screen> ALL = PAIRS.stream().flatMap(List::stream).toList();

        @Override
        public String toString() {
            return language + " " + theme.name().toLowerCase(Locale.ROOT) + " " + width;
        }
    }

    private static final int NARROW = 600;

    private final String base;
    private final Screen screen;
    private final BrowserContext context;
    private final Traffic traffic;
    private final List<String> complaints = new ArrayList<>();
    final Page page;

    Visitor(int port, Screen screen) {
        this("http://127.0.0.1:" + port, screen);
    }

    Visitor(String base, Screen screen) {
        this.base = base;
        this.screen = screen;
        context = Browsers.browser()
                .newContext(new Browser.NewContextOptions()
                        .setLocale(screen.language)
                        .setColorScheme(screen.theme)
                        .setReducedMotion(ReducedMotion.REDUCE)
                        .setJavaScriptEnabled(screen.script)
                        .setHasTouch(screen.width < NARROW)
                        .setViewportSize(screen.width, 900));
        page = context.newPage();
        traffic = new Traffic(page, screen.script);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error") && !message.text().contains("the server responded with a status of 4")) {
                complaints.add(page.url() + ": " + message.text());
            }
        });
        page.onPageError(error -> complaints.add(page.url() + ": " + error));
    }

    /** A visitor who already has a session, for tests that do not cover signing in. */
    static Visitor withSession(int port, Screen screen, String session) {
        return new Visitor(port, screen).useSession(session);
    }

    /** Changes the user. This is much faster than a new visitor, who needs a browser process and loads all assets again. */
    Visitor useSession(String session) {
        context.clearCookies();
        context.addCookies(List.of(new Cookie("SESSION", session).setUrl(base)));
        return this;
    }

    static Visitor signedIn(int port, Screen screen, String username) {
        Visitor visitor = new Visitor(port, screen);
        visitor.signIn(username, "hito-demo");
        return visitor;
    }

    void signIn(String username, String password) {
        open("/sign-in?other");
        page.fill("input[name=username]", username);
        page.fill("input[name=password]", password);
        press("form:has(input[name=password]) button[type=submit]");
    }

    void signOut() {
        page.request()
                .post(
                        base + "/sign-out",
                        RequestOptions.create()
                                .setHeader(
                                        "X-CSRF-TOKEN",
                                        String.valueOf(
                                                page.locator("meta[name=csrf]").getAttribute("content"))));
    }

    /** Opens a page and expects status 200. */
    Visitor open(String path) {
        return open(path, 200);
    }

    Visitor open(String path, int status) {
        complaints.clear();
        Response response = goTo(path);
        traffic.awaitIdle();
        assertThat(response.status()).as(path).isEqualTo(status);
        return this;
    }

    /**
     * Navigates again if the current page reloads itself at that moment, or if the browser reports no load although no request is
     * running. A request that the server does not answer fails the test.
     */
    private Response goTo(String path) {
        for (int attempt = 1; attempt < MOST_ATTEMPTS; attempt++) {
            try {
                Response response = page.navigate(base + path);
                if (response != null) {
                    return response;
                }
            } catch (TimeoutError timeout) {
                assertThat(traffic.pendingRequests())
                        .as("requests without an answer while opening %s", path)
                        .isEmpty();
                continue;
            } catch (PlaywrightException taken) {
                String why = String.valueOf(taken.getMessage());
                if (!why.contains("ERR_ABORTED") && !why.contains("interrupted by another navigation")) {
                    throw taken;
                }
            }
            traffic.awaitIdle();
        }
        return page.reload();
    }

    int status(String path) {
        return page.navigate(base + path).status();
    }

    /** Downloads a file that this visitor may read. */
    byte[] file(String path) {
        APIResponse response = page.request().get(base + path);
        assertThat(response.status()).as(path).isEqualTo(200);
        return response.body();
    }

    String path() {
        return page.url().substring(base.length());
    }

    String text() {
        return page.locator("main").innerText();
    }

    /** Presses the matching button or link and waits for the result. */
    Visitor press(String selector) {
        return press(page.locator(selector));
    }

    Visitor press(Locator what) {
        traffic.perform(() -> what.first().click());
        return this;
    }

    /** Runs the action and waits for all that it causes. */
    void perform(Runnable action) {
        traffic.perform(action);
    }

    /** Taps the matching button or link and waits for the result. */
    Visitor tap(String selector) {
        traffic.perform(() -> page.locator(selector).first().tap());
        return this;
    }

    /** Chooses a file with that name, which the page uploads immediately. */
    void choose(String field, String name, String text) {
        choose(field, name, text.getBytes(StandardCharsets.UTF_8));
    }

    void choose(String field, String name, byte[] content) {
        choose(field, new FilePayload(name, "text/plain", content));
    }

    void choose(String field, FilePayload file) {
        traffic.perform(() -> page.locator(field).setInputFiles(file));
    }

    Visitor key(String key) {
        traffic.perform(() -> page.keyboard().press(key));
        return this;
    }

    /** Pastes text into a field, and waits for the result. */
    Visitor paste(String field, String text) {
        return paste(field, text, "");
    }

    /** The same, as a program that also offers HTML. */
    Visitor paste(String field, String text, String html) {
        traffic.perform(() -> pasteWithoutWaiting(field, text, html));
        return this;
    }

    void pasteWithoutWaiting(String field, String text, String html) {
        String script = """
                (field, [text, html]) => {
                  const clipboardData = new DataTransfer();
                  clipboardData.setData("text/plain", text);
                  clipboardData.setData("text/html", html);
                  field.focus();
                  field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
                }
                """;
        page.locator("[name='" + field + "']").evaluate(script, List.of(text, html));
    }

    /** Opens the optional fields that the page has folded away by itself. */
    void expandOptionalFields() {
        page.evaluate("document.querySelectorAll('details[id$=-extras-folded]').forEach(it => it.open = true)");
    }

    /** Fills in every visible required field that is still empty, like a user in a hurry. */
    void answerEverything(String text) {
        expandOptionalFields();
        for (Locator field : page.locator(
                        "#form-fields input:visible, #form-fields textarea:visible, #form-fields select:visible")
                .all()) {
            String type = String.valueOf(field.getAttribute("type"));
            if (field.evaluate("it => it.tagName").equals("SELECT")) {
                if (field.inputValue().isEmpty()) {
                    field.selectOption(
                            (String) field.evaluate("it => [...it.options].find(o => o.value)?.value ?? ''"));
                }
            } else if (List.of("text", "null").contains(type)) {
                if (field.inputValue().isEmpty()) {
                    field.fill(text);
                }
            } else if (type.equals("number") || "decimal".equals(field.getAttribute("inputmode"))) {
                if (field.inputValue().isEmpty()) {
                    field.fill("10");
                }
            } else if (type.equals("date") && field.inputValue().isEmpty()) {
                field.fill(TestClock.today().toString());
            }
        }
    }

    /** Asserts that there is no WCAG 2.2 AA violation, no horizontal overflow and no browser error. */
    void assertNoPageProblems() {
        assertThat(Axe.violations(page, screen.width)).as(path()).isEmpty();
        assertThat((Integer)
                        page.evaluate("document.documentElement.scrollWidth - document.documentElement.clientWidth"))
                .as("wider than the screen: " + path())
                .isLessThanOrEqualTo(0);
        assertThat(complaints).isEmpty();
    }

    @Override
    public void close() {
        context.close();
    }
}
