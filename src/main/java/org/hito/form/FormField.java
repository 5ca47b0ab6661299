package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One component of a form.
 *
 * @param key name of its value in the object it stands in; empty for texts, separators and groups that hold no object
 * @param path keys joined by dots through groups and lists, without row numbers; ends in the component's id if it has no key
 * @param text Markdown of a text block, otherwise empty
 * @param readonly whether it, or the group around it, is only shown
 * @param defaultValue what the page offers first
 * @param rows set for lists
 * @param files set for file fields
 */
public record FormField(
        FieldType type,
        String key,
        String path,
        String label,
        String help,
        String text,
        List<FormOption> options,
        FieldValidation validation,
        Optional<HideCondition> hide,
        boolean readonly,
        Optional<JsonNode> defaultValue,
        @Nullable RowRule rows,
        @Nullable FileRule files,
        List<FormField> children,
        Map<String, String> properties) {

    /** Property of a number that is an amount of money: a code such as {@code COP}, the key of the choice that says it, or {@link #GIVEN}. */
    static final String CURRENCY = "currency";

    /** Property of a number: what stands beside it. */
    static final String UNIT = "unit";

    /** Property of a number whose unit depends on a choice: the key of that choice. */
    static final String UNIT_CHOICE = "unitChoice";

    /** Prefix of the properties that give the unit for each option of that choice. */
    static final String UNIT_OF_OPTION = "unit.";

    /** Property of a group or list that can be left out and is folded away until somebody needs it. */
    static final String FOLDED = "folded";

    /** Property of a field that another form has asked already: that form and the field in it. */
    public static final String FROM = "from";

    /** Property of a choice: values that a rule does not allow here, joined by blanks. They are offered elsewhere. */
    static final String RULED_OUT = "ruledOut";

    /** Property of a field that its handler requires for some answers only. Its help says when, so it is not marked as optional. */
    static final String CONDITIONALLY_REQUIRED = "conditionallyRequired";

    /** Stands for the currency that comes with the initial data. */
    static final String GIVEN = "given";

    private static final Pattern CODE = Pattern.compile("[A-Z]{3}");

    public FormField {
        options = List.copyOf(options);
        children = List.copyOf(children);
        properties = Map.copyOf(properties);
    }

    static String adorned(JsonNode appearance) {
        return Stream.of("prefixAdorner", "suffixAdorner")
                .map(it -> appearance.path(it).asString("").strip())
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" … "));
    }

    /** Whether it is not asked with these answers of its level. */
    public boolean isHiddenBy(ObjectNode answers) {
        return hide.filter(it -> it.hides(answers)).isPresent();
    }

    public boolean required() {
        return validation.required();
    }

    /** Whether it can be left out as a whole and is opened only by those who need it. */
    boolean folded() {
        return properties.containsKey(FOLDED);
    }

    /** How many answers it asks for at first sight. */
    int questions() {
        if (folded() || readonly || type == FieldType.TEXT || type == FieldType.SEPARATOR) {
            return 0;
        }
        return type.isContainer()
                ? children.stream().mapToInt(FormField::questions).sum()
                : 1;
    }

    /** Labels of what it asks for, in order. */
    List<String> asks() {
        return children.stream()
                .flatMap(it -> it.type.isContainer() ? it.asks().stream() : Stream.of(it.label))
                .filter(it -> !it.isBlank())
                .toList();
    }

    /** The fields of one level of the data, including those in groups without a key. */
    public static List<FormField> flatten(List<FormField> fields) {
        return fields.stream()
                .flatMap(it -> it.hasKey() ? Stream.of(it) : flatten(it.children()).stream())
                .toList();
    }

    /** Whether it has a value of its own in the data. */
    public boolean hasKey() {
        return !key.isEmpty();
    }

    boolean money() {
        return properties.containsKey(CURRENCY);
    }

    /** How many decimals typed text can have. Money has two at most, so 500.000 is half a million. */
    int typedDecimals() {
        return money() ? Math.min(validation.decimalDigits(), 2) : validation.decimalDigits();
    }

    /** The currency of an amount where the form itself says it. */
    public Optional<String> currency() {
        return Optional.ofNullable(properties.get(CURRENCY))
                .filter(it -> CODE.matcher(it).matches());
    }

    RowRule rowRule() {
        return rows == null ? new RowRule(0, false) : rows;
    }

    FileRule fileRule() {
        return files == null ? new FileRule("", false) : files;
    }

    Optional<FormOption> option(String value) {
        return options.stream().filter(option -> option.value().equals(value)).findFirst();
    }

    Map<String, String> unitsByOption() {
        return properties.entrySet().stream()
                .filter(it -> it.getKey().startsWith(UNIT_OF_OPTION))
                .collect(Collectors.toMap(it -> it.getKey().substring(UNIT_OF_OPTION.length()), Map.Entry::getValue));
    }
}
