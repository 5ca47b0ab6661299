package org.hito.modelling.editor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.council.item.Item;
import org.hito.form.FormSchema;
import org.hito.form.FormTexts;
import org.hito.platform.problem.NotFound;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes a number in a decision table. Complementary cells, such as {@code >= 3} and {@code < 3}, change together. */
@Component
@Order(0)
class ChangeThreshold implements GuidedChange {

    private static final Pattern NUMBER_CELL = Pattern.compile("([<>]=?|)\\s*(-?\\d{1,15}(?:\\.\\d{1,6})?)");
    private static final Map<String, String> COMPLEMENTS = Map.of(">=", "<", "<", ">=", "<=", ">", ">", "<=");

    private record Cell(
            String position, Element rule, Element column, Element text, String operator, BigDecimal number) {

        boolean sharesLimitWith(Cell other) {
            return column.equals(other.column) && number.compareTo(other.number) == 0;
        }
    }

    private final DraftTexts texts;

    ChangeThreshold(DraftTexts texts) {
        this.texts = texts;
    }

    @Override
    public String key() {
        return "threshold";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.TABLE;
    }

    @Override
    public List<Item> items(DraftFile file) {
        FormTexts translations = texts.translations(file);
        return thresholds(file.xml()).stream()
                .map(it -> it.get(0))
                .map(cell -> {
                    String column = translations
                            .text(file.id() + "." + ModelXml.id(cell.column()))
                            .orElse(cell.column().getAttribute("label"));
                    String test = cell.text()
                            .getTextContent()
                            .strip()
                            .replace(">=", "≥")
                            .replace("<=", "≤");
                    return new Item(cell.position(), column + ": " + test, ModelXml.text(cell.rule(), "description"));
                })
                .toList();
    }

    @Override
    public Prompt prompt(DraftFile file, String position) {
        List<Cell> cells = threshold(file.xml(), position);
        ObjectNode initial =
                JsonNodeFactory.instance.objectNode().put("value", cells.get(0).number());
        ArrayNode rules = initial.putArray("rules");
        cells.forEach(it -> rules.addObject().put("description", ModelXml.text(it.rule(), "description")));
        return new Prompt(form(texts, cells.get(0).number()), initial);
    }

    /** It takes three decimals only if the current number has them, so that 500.000 is half a million. */
    static FormSchema form(DraftTexts texts, BigDecimal current) {
        return texts.editorForm("threshold")
                .withDecimals("value", Math.max(2, current.stripTrailingZeros().scale()));
    }

    @Override
    public DraftFile apply(DraftFile file, String position, ObjectNode answers) {
        ModelXml table = file.xml();
        String value = answers.path("value").decimalValue().stripTrailingZeros().toPlainString();
        List<Cell> cells = threshold(table, position);
        for (int i = 0; i < cells.size(); i++) {
            Cell cell = cells.get(i);
            cell.text().setTextContent((cell.operator() + " " + value).strip());
            describe(
                    table,
                    cell.rule(),
                    answers.path("rules").path(i).path("description").asString(""));
        }
        return file.withContent(table.bytes());
    }

    private static void describe(ModelXml table, Element rule, String text) {
        ModelXml.below(rule, "description").stream()
                .filter(it -> rule.equals(it.getParentNode()))
                .forEach(rule::removeChild);
        rule.insertBefore(table.create(rule.getNamespaceURI(), "description"), rule.getFirstChild())
                .setTextContent(text);
    }

    private static List<Cell> threshold(ModelXml table, String position) {
        return thresholds(table).stream()
                .filter(it -> it.get(0).position().equals(position))
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.not-found"));
    }

    private static List<List<Cell>> thresholds(ModelXml table) {
        List<Cell> cells = cells(table);
        return cells.stream()
                .map(cell -> {
                    List<Cell> sameLimit = cells.stream()
                            .filter(cell::sharesLimitWith)
                            .filter(it -> !it.operator().isEmpty())
                            .toList();
                    return sameLimit.stream().anyMatch(it -> it.operator().equals(COMPLEMENTS.get(cell.operator())))
                            ? sameLimit
                            : List.of(cell);
                })
                .distinct()
                .toList();
    }

    private static List<Cell> cells(ModelXml table) {
        List<Element> columns = Stream.concat(table.all("input").stream(), table.all("output").stream())
                .toList();
        List<Element> rules = table.all("rule");
        List<Cell> cells = new ArrayList<>();
        for (int row = 0; row < rules.size(); row++) {
            List<Element> entries = ModelXml.below(rules.get(row), "text");
            for (int column = 0; column < Math.min(columns.size(), entries.size()); column++) {
                Matcher cell =
                        NUMBER_CELL.matcher(entries.get(column).getTextContent().strip());
                if (cell.matches()) {
                    cells.add(new Cell(
                            (row + 1) + "-" + (column + 1),
                            rules.get(row),
                            columns.get(column),
                            entries.get(column),
                            cell.group(1),
                            new BigDecimal(cell.group(2))));
                }
            }
        }
        return cells;
    }
}
