package org.hito.identity.community;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.platform.BadInput;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a community decides about itself, published as a bean by the module that follows it. Beans are listed by their
 * {@code @Order}.
 */
public interface CommunitySetting {

    /**
     * @param value a constant, whose text is {@code SettingValue.<value>}, or the id of what has a name of its own
     * @param name of whom or what it stands for; null for constants
     */
    record SettingChoice(String value, @Nullable String name) {}

    /** How it is asked for. */
    enum Kind {
        CHOICE,
        TEXT,
        LINES,
        NUMBER,
        COLOUR,
        PICTURE
    }

    /** Settings that stand, and are saved, together; {@code community.part.<part>} is its heading. */
    enum Part {
        WHO_WE_ARE,
        TIME,
        ACCESS,
        PROJECTS,
        LIMITS
    }

    /** A constant; {@code CommunitySetting.<name>} is its title, {@code community.meaning.<name>} says what it changes. */
    String name();

    /** What holds while nobody has decided on the page: the setting of the installation, or what Hito does by itself. */
    String configured();

    /** What it can be; nothing where people write it. */
    List<SettingChoice> choices();

    default Kind kind() {
        return Kind.CHOICE;
    }

    default Part part() {
        return Part.PROJECTS;
    }

    /** The heading on the settings page, {@code community.part.<section>}. Parts are released, so a new heading is a section. */
    default String section() {
        return part().name();
    }

    /** Values that it has had but no longer offers, so that its history can name them. */
    default List<SettingChoice> formerChoices() {
        return List.of();
    }

    /** Whether the settings page asks for the reasons of a change. */
    default boolean needsReasons() {
        return false;
    }

    /** Whether the current value can be replaced now. */
    default Permission changeable() {
        return Permission.granted();
    }

    /** The message key of a warning about the current value. */
    default Optional<String> note() {
        return Optional.empty();
    }

    /** The one way in which it is kept, of the many in which people write it. @throws BadInput saying how to mend it */
    default String read(String typed) {
        return choices().stream()
                .map(SettingChoice::value)
                .filter(typed::equals)
                .findFirst()
                .orElseThrow(() -> new BadInput(
                        "problem.setting-value",
                        choices().stream().map(SettingChoice::value).collect(Collectors.joining(", "))));
    }
}
