package org.hito.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.TypedText;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One component of a form.
 *
 * @param key the name of its value in the enclosing object; empty for texts, separators and groups without their own object
 * @param path the keys joined by dots through groups and lists, without row numbers; ends in the component's id if it has no
 *     key
 * @param text the Markdown of a text block, otherwise empty
 * @param readonly whether it or its enclosing group is read-only
 * @param defaultValue the default that the schema declares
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

    /**
     * The property that marks a number as money. Its value is a code such as {@code COP}, the key of the field that selects
     * the currency, or {@link #GIVEN}.
     */
    public static final String CURRENCY = "currency";

    private static final String TOTAL = "total";

    /** The property with the unit shown beside a number. */
    static final String UNIT = "unit";

    /** Property of a number whose unit depends on a choice: the key of that choice. */
    static final String UNIT_CHOICE = "unitChoice";

    /** Prefix of the properties that give the unit for each option of that choice. */
    static final String UNIT_OF_OPTION = "unit.";

    /** The property of an optional group or list that is collapsed until the user opens it. */
    static final String FOLDED = "folded";

    /** The property of a field that is prefilled from another form. It names that form and field. */
    public static final String FROM = "from";

    /** The property of a file or text field that offers the answers of another field. It is written like {@link #FROM}. */
    public static final String OFFERS = "offers";

    /**
     * The property of a choice that lists, separated by spaces, the values that a rule forbids here although they are
     * offered elsewhere.
     */
    static final String RULED_OUT = "ruledOut";

    /** Property of a field that its handler requires for some answers only. Its help says when, so it is not marked as optional. */
    static final String CONDITIONALLY_REQUIRED = "conditionallyRequired";

    /** Property of a field that the page shows only while a date beside it is in one of these years, separated by spaces. */
    static final String SHOWN_IN_YEARS = "shownInYears";

    /** The property of a number that is the position of its row. */
    static final String POSITION = "position";

    /** The property of a list's name column whose values must differ. */
    static final String UNIQUE = "unique";

    /** The property of a text that names a row of another list. Its value is the path of that list's name column. */
    static final String ONE_OF = "oneOf";

    /** The property of a text that refers to other rows of its list by their numbers. */
    static final String ROW_NUMBERS = "rowNumbers";

    /** Modeler's own message for a text that does not match its pattern. It is read into a property of this name. */
    static final String PATTERN_MESSAGE = "patternErrorMessage";

    /** Modeler's option for a date that must not be before today. It is read into a property of this name. */
    public static final String NOT_PASSED = "disallowPassedDates";

    /** Means that the currency is supplied with the initial data. */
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

    /** Whether the field is hidden, given these answers on its level. A missing answer is null, so use {@link FormSchema#withoutHidden} for texts. */
    public boolean isHiddenBy(ObjectNode answers) {
        return hide.filter(it -> it.hides(answers, answers.objectNode())).isPresent();
    }

    public boolean required() {
        return validation.required();
    }

    /** Whether it is labelled as optional. A checkbox never is, because it can always be left empty. */
    public boolean optional() {
        boolean applicable = type != FieldType.CHECKBOX && (type != FieldType.LIST || hasOwnRows());
        return applicable && !required() && !readonly && !properties.containsKey(CONDITIONALLY_REQUIRED);
    }

    /** The currency or unit beside a number; empty if the form fixes none. */
    public String unit() {
        return currency().orElse(properties.getOrDefault(UNIT, ""));
    }

    /** Whether it is optional as a whole and collapsed by default. */
    boolean folded() {
        return properties.containsKey(FOLDED);
    }

    /** Counts the inputs that are visible without expanding anything. */
    int visibleInputCount() {
        if (folded() || readonly || type == FieldType.TEXT || type == FieldType.SEPARATOR) {
            return 0;
        }
        return type.isContainer()
                ? children.stream().mapToInt(FormField::visibleInputCount).sum()
                : 1;
    }

    /** Returns the labels of its inputs, in order. */
    List<String> inputLabels() {
        return children.stream()
                .flatMap(it -> it.type.isContainer() ? it.inputLabels().stream() : Stream.of(it.label))
                .filter(it -> !it.isBlank())
                .toList();
    }

    /** The fields of one level of the data, including those in groups without a key. */
    public static List<FormField> flatten(List<FormField> fields) {
        return fields.stream()
                .flatMap(it -> it.hasKey() ? Stream.of(it) : flatten(it.children()).stream())
                .toList();
    }

    /** Its answer among those of the whole form. It must not be inside a list. */
    public JsonNode valueIn(JsonNode answers) {
        return answers.at("/" + path.replace('.', '/'));
    }

    /** Its answer in a row of the list that it belongs to. */
    public JsonNode valueInRow(FormField list, JsonNode row) {
        return row.at(path.substring(list.path().length()).replace('.', '/'));
    }

    /** A group without a key, which holds these fields. */
    public static FormField group(List<FormField> fields) {
        FieldValidation none = new FieldValidation(false, null, null, null, null, null, 0, null);
        return new FormField(
                FieldType.GROUP,
                "",
                "",
                "",
                "",
                "",
                List.of(),
                none,
                Optional.empty(),
                false,
                Optional.empty(),
                null,
                null,
                fields,
                Map.of());
    }

    /** The same field as a drop-down list of these options. */
    FormField asSelect(List<FormOption> offered) {
        return new FormField(
                FieldType.SELECT,
                key,
                path,
                label,
                help,
                text,
                offered,
                validation,
                hide,
                readonly,
                defaultValue,
                rows,
                files,
                children,
                properties);
    }

    /** Whether it has a value of its own in the data. */
    public boolean hasKey() {
        return !key.isEmpty();
    }

    /**
     * The answer that the page starts with: the default, or else the obvious option of a required drop-down list. That is the peso,
     * or the only record that can be chosen. Votes, decisions and consents are neither.
     */
    public Optional<JsonNode> preselected() {
        if (defaultValue.isPresent() || type != FieldType.SELECT || !required() || readonly) {
            return defaultValue;
        }
        boolean onlyRecord = path.equals(key)
                && options.size() == 1
                && Ids.find(options.get(0).value()).isPresent();
        Optional<FormOption> obvious = onlyRecord ? Optional.of(options.get(0)) : option("COP");
        return obvious.map(it -> JsonNodeFactory.instance.stringNode(it.value()));
    }

    /** Whether it holds an amount of money. */
    public boolean money() {
        return properties.containsKey(CURRENCY);
    }

    /** Whether its list shows the total of this amount while the user types. That needs one currency for all rows. */
    public boolean isSummed() {
        return properties.containsKey(TOTAL) && !readonly && currency().isPresent();
    }

    /** How many decimals typed text can have. Money has two at most, so 500.000 is half a million. */
    int typedDecimals() {
        return money() ? Math.min(validation.decimalDigits(), 2) : validation.decimalDigits();
    }

    /** Returns the currency of an amount if the form fixes it. */
    public Optional<String> currency() {
        return Optional.ofNullable(properties.get(CURRENCY))
                .filter(it -> CODE.matcher(it).matches());
    }

    /** The same, or else the currency that these answers select. Empty if neither says. */
    public String currencyIn(JsonNode answers) {
        return currency()
                .orElseGet(() -> answers.path(properties.getOrDefault(CURRENCY, CURRENCY))
                        .asString(""));
    }

    /** Whether it is a list to which users add rows, and from which they remove them. */
    public boolean hasOwnRows() {
        return !readonly && rowRule().addRemove();
    }

    /** Whether it is a text that names an organisation. */
    public boolean holdsOrganisation() {
        return "organisation".equals(properties.get(TypedText.PROPERTY));
    }

    /** Whether it is a list of organisations that may become participants. */
    public boolean listsParticipants() {
        return hasOwnRows() && "true".equals(properties.get("grid"));
    }

    /** Whether it is a number that says where its row is in the list. */
    public boolean isPosition() {
        return type == FieldType.NUMBER && properties.containsKey(POSITION);
    }

    /** Whether it is a text with the numbers of other rows in its list. */
    public boolean holdsRowNumbers() {
        return type == FieldType.TEXTFIELD && properties.containsKey(ROW_NUMBERS);
    }

    /** Whether it is a list in which two rows cannot have the same name. */
    public boolean hasUniqueNames() {
        return RowNames.field(this)
                .filter(it -> it.properties.containsKey(UNIQUE))
                .isPresent();
    }

    /** Whether it is a text that names a row of another list in this form. */
    public boolean isReference() {
        return type == FieldType.TEXTFIELD && properties.containsKey(ONE_OF);
    }

    /** The path of the field whose answers a reference can name; empty for any other field. */
    public String referencedField() {
        return properties.getOrDefault(ONE_OF, "");
    }

    /** Whether it is a choice of one option, and this answer is none of them. */
    public boolean isUnknownChoice(JsonNode answer) {
        return (type == FieldType.SELECT || type == FieldType.RADIO)
                && answer.isString()
                && !answer.stringValue().isEmpty()
                && option(answer.stringValue()).isEmpty();
    }

    /** Whether its answer is any number of choices or files. */
    public boolean takesSeveral() {
        return type == FieldType.CHECKLIST
                || type == FieldType.TAGLIST
                || fileRule().multiple();
    }

    RowRule rowRule() {
        return rows == null ? new RowRule(0, false) : rows;
    }

    FileRule fileRule() {
        return files == null ? new FileRule("", false) : files;
    }

    /** The label of an option; empty if the value is none. */
    public String labelOf(String value) {
        return option(value).map(FormOption::label).orElse("");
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
