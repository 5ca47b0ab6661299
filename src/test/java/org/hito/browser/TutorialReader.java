package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;

/** Uses the English pages as one section of the tutorial says. Every label, value and promise must be in that section's text. */
final class TutorialReader {

    final PlainVisitor page;
    private final String section;

    TutorialReader(PlainVisitor page, String section) {
        this.page = page.open("/?lang=en");
        this.section = section;
    }

    /** Follows the links with these labels, one after the other. */
    TutorialReader opens(String... labels) {
        for (String label : labels) {
            assertThat(section).contains(label);
            page.follow("/", label);
        }
        return this;
    }

    TutorialReader opensInitiative(String name) {
        page.follow("/initiatives", "Initiatives");
        return opens(name);
    }

    TutorialReader sees(String... texts) {
        assertThat(section).contains(texts);
        assertThat(page.text()).contains(texts);
        return this;
    }

    /** The list item that starts with the title has this state. */
    TutorialReader seesItem(String title, String state) {
        assertThat(section).contains(title, state);
        assertThat(page.listItem(title)).contains(state);
        return this;
    }

    String types(String value) {
        assertThat(section).contains("`" + value + "`");
        return value;
    }

    TutorialReader presses(String button, PlainForm form) {
        assertThat(section).contains("*" + button + "*");
        assertThat(page.send(form, form.actionOf(button)).errors()).isEmpty();
        return this;
    }
}
