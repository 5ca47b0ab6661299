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

    /** A kind is an action of the server, a choice, a button of a script, a fold, a link to a step or a type of field. */
    private static final String KIND = """
            it => {
              const own = it.name?.match(/^_[a-z]+/)?.[0];
              if (own === "_action") return `action ${it.value.split(":")[0]}`;
              if (own === "_choice") return `choice ${it.closest("fieldset").dataset.sourceQuestion ?? "conflict"} ${it.value}`;
              if (it.matches("button")) return `button ${Object.keys(it.dataset)[0] ?? it.className}`;
              if (it.matches("summary")) return `fold ${it.parentElement.className}`;
              if (it.matches("a")) return `link ${it.closest("nav, p").className}`;
              return `field ${own ?? (it.dataset.holds ? "with input help" : it.type)}`;
            }
            """;

    private static final String CONTROLS = """
            :is(form:has(#form-fields), .side form)
            :is(button, summary, input, select, textarea, .hf-steps a, .hf-step-ways a)
            :not([type=hidden], [aria-hidden], [hidden], [hidden] *)
            """.replaceFirst("\n", " ").replace("\n", "");

    /** Row actions, and the others but "refresh", which needs a press only without script. */
    private static final Pattern ACTION_IN_TEMPLATE =
            Pattern.compile("th:value=\"(?:\\||\\$\\{')([a-z-]+):|name=\"_action\"\\s+value=\"(?!refresh)([a-z-]+)\"");

    private static final Pattern FORM_TEMPLATE =
            Pattern.compile(".*/(form/.*|workflow/(task|start-form|conversation)|creation/step-draft)\\.html");

    private final Page page;
    private final Set<String> shown = new TreeSet<>();
    private final Set<String> used = new TreeSet<>();

    /** Some actions appear only in a rare state of a form, so those of the templates count as shown. */
    FormControls(Page page) throws IOException {
        this.page = page;
        try (Stream<Path> files = Files.walk(Path.of("src/main/resources/templates"))) {
            for (Path template : files.filter(
                            it -> FORM_TEMPLATE.matcher(it.toString()).matches())
                    .toList()) {
                ACTION_IN_TEMPLATE
                        .matcher(Files.readString(template))
                        .results()
                        .forEach(it -> shown.add("action " + it.group(it.group(1) == null ? 2 : 1)));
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
