package org.hito.identity.community;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * A setting that administrators choose for the whole community (one installation of Hito). The module that uses it
 * declares it as a bean. Settings are listed by their {@code @Order}.
 */
public interface CommunitySetting {

    /**
     * @param value a constant, labelled by the message {@code SettingValue.<value>}, or the id of a named record
     * @param name the name of that record; null for constants
     */
    record SettingChoice(String value, @Nullable String name) {}

    /** The type of input field. */
    enum Kind {
        CHOICE,
        TEXT,
        LINES,
        NUMBER,
        COLOUR,
        PICTURE
    }

    /** A group of settings that are shown and saved together. {@code community.part.<part>} is its heading. */
    enum Part {
        WHO_WE_ARE,
        PERSONAL_DATA,
        TIME,
        ACCESS,
        PROJECTS,
        LIMITS
    }

    /** A constant name. {@code CommunitySetting.<name>} is the title and {@code community.meaning.<name>} the explanation. */
    String name();

    /** The default, which applies until the setting is changed: the installation's configuration or Hito's built-in value. */
    String configured();

    /** The allowed values. Empty for a free-text setting. */
    List<SettingChoice> choices();

    default Kind kind() {
        return Kind.CHOICE;
    }

    default Part part() {
        return Part.PROJECTS;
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

    /** The values for the placeholders of the {@link #note}. */
    default List<String> noteArguments() {
        return List.of();
    }

    /**
     * Validates the input and converts it to the stored form.
     *
     * @throws BadInput with a message on how to correct it
     */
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
