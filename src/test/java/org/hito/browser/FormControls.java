package org.hito.browser;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Notes which kinds of control the forms of a page have shown, and which of them a test has used. */
final class FormControls {

    /** A kind is an action of the server, a button of a script, a fold, a link to a step, or a type of field. */
    private static final String KIND =
            """
            it => {
              const own = it.name?.match(/^_[a-z]+/)?.[0];
              if (own === "_action") return `action ${it.value.split(":")[0]}`;
              if (it.matches("button")) return `button ${Object.keys(it.dataset)[0] ?? it.className}`;
              if (it.matches("summary")) return `fold ${it.parentElement.className}`;
              if (it.matches("a")) return `link ${it.closest("nav, p").className}`;
              return `field ${own ?? (it.dataset.holds ? "with input help" : it.type)}`;
            }
            """;

    private static final String CONTROLS =
            """
            :is(form:has(#form-fields), .side form)
            :is(button, summary, input, select, textarea, .hf-steps a, .hf-step-ways a)
            :not([type=hidden], [aria-hidden], [hidden], [hidden] *)
            """
                    .replaceFirst("\n", " ")
                    .replace("\n", "");

    private static final Pattern ACTION_IN_TEMPLATE = Pattern.compile("th:value=\"(?:\\||\\$\\{')([a-z-]+):");

    private final Page page;
    private final Set<String> shown = new TreeSet<>();
    private final Set<String> used = new TreeSet<>();

    /** Some actions appear only in a rare state of a form, so those of the templates count as shown. */
    FormControls(Page page) throws IOException {
        this.page = page;
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/templates/form"))) {
            for (Path template : files.toList()) {
                ACTION_IN_TEMPLATE
                        .matcher(Files.readString(template))
                        .results()
                        .forEach(it -> shown.add("action " + it.group(1)));
            }
        }
    }

    /** Returns the control, which the caller is about to use. */
    Locator use(Locator control) {
        used.add((String) control.evaluate(KIND));
        String kinds = "controls => [...document.querySelectorAll(controls)].map(" + KIND + ")";
        ((List<?>) page.evaluate(kinds, CONTROLS)).forEach(it -> shown.add((String) it));
        return control;
    }

    Set<String> shown() {
        return shown;
    }

    Set<String> used() {
        return used;
    }
}
