package org.hito.platform.print.word;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;
import org.hito.platform.print.WordSymbols;
import org.hito.platform.print.word.WordContent.Aside;
import org.hito.platform.print.word.WordContent.TableCell;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Reduces the XML of a Word file to {@link WordContent}. It descends into every element that it does not know, so
 * that the text inside content controls, tracked insertions and other editors' wrappers counts.
 */
final class WordMarkup {

    /** Tracked deletions, formatting, and the second copy of a drawing for older programs. */
    private static final Set<String> SKIPPED = Set.of("del", "moveFrom", "pPr", "rPr", "sdtPr", "Fallback");

    /** The empty boxes of the Wingdings fonts. */
    private static final Set<String> EMPTY_BOXES = Set.of("F06F", "F070", "F071", "F072", "F0A3", "F0A8");

    private static final Set<String> TICKS =
            Set.of("F050", "F052", "F053", "F054", "F078", "F0FB", "F0FC", "F0FD", "F0FE");

    private final Map<String, String> links = new HashMap<>();

    /** Comments and notes that no reference has claimed yet, by their element's name and id. */
    private final Map<String, Aside> notes = new LinkedHashMap<>();

    private final List<WordContent.Part> parts = new ArrayList<>();
    private final List<Aside> asides = new ArrayList<>();

    void addLink(String id, String address) {
        links.put(id, address);
    }

    void addNotes(Element part) {
        children(part).forEach(note -> {
            Aside.Kind kind = note.getLocalName().equals("comment") ? Aside.Kind.COMMENT : Aside.Kind.FOOTNOTE;
            String text = textOf(note);
            if (!text.isEmpty()) {
                notes.put(note.getLocalName() + attribute(note, "id"), new Aside(kind, text));
            }
        });
    }

    /** @param margins the headers and footers */
    WordContent read(Element document, List<Element> margins) {
        Stream.concat(Stream.of(document), margins.stream())
                .flatMap(it -> find(it, "p", "tbl", "altChunk"))
                .forEach(block -> {
                    if (block.getLocalName().equals("tbl")) {
                        addTable(block);
                    } else {
                        StringBuilder text = new StringBuilder();
                        append(block, text);
                        add(new WordContent.Paragraph(text.toString().strip()));
                    }
                });
        parts.addAll(notes.values());
        return new WordContent(List.copyOf(parts));
    }

    private void add(WordContent.Part part) {
        parts.add(part);
        parts.addAll(asides);
        asides.clear();
    }

    private void addTable(Element table) {
        Map<Integer, String> above = new HashMap<>();
        boolean first = true;
        for (Element row : find(table, "tr").toList()) {
            List<TableCell> cells = new ArrayList<>();
            int column = number(property(row, "trPr", "gridBefore"), 0);
            for (Element cell : find(row, "tc").toList()) {
                boolean merged = property(cell, "tcPr", "vMerge")
                        .filter(it -> !attribute(it, "val").equals("restart"))
                        .isPresent();
                String own = textOf(cell);
                String text = merged && own.isEmpty() ? above.getOrDefault(column, "") : own;
                cells.add(new TableCell(column, text, merged && own.isEmpty()));
                above.put(column, text);
                column += number(property(cell, "tcPr", "gridSpan"), 1);
            }
            add(new WordContent.Row(first, cells));
            first = false;
        }
    }

    private String textOf(Element container) {
        StringBuilder text = new StringBuilder();
        appendChildren(container, text);
        return text.toString().strip();
    }

    private void appendChildren(Element parent, StringBuilder text) {
        children(parent).forEach(it -> append(it, text));
    }

    private void append(Element element, StringBuilder text) {
        String name = element.getLocalName();
        switch (name) {
            case "t" -> text.append(element.getTextContent());
            case "tab" -> text.append('\t');
            case "br", "cr" -> text.append('\n');
            case "noBreakHyphen" -> text.append('-');
            case "sym" -> text.append(symbol(attribute(element, "char").toUpperCase(Locale.ROOT)));
            case "p" -> appendParagraph(element, text);
            case "r" -> appendRun(element, text);
            case "tr" ->
                text.append(find(element, "tc").map(this::textOf).collect(Collectors.joining(" | ")))
                        .append('\n');
            case "hyperlink" -> appendLink(element, text);
            case "drawing", "pict", "object", "altChunk" -> {
                String inside = textOf(element);
                asides.add(new Aside(inside.isEmpty() ? Aside.Kind.PICTURE : Aside.Kind.TEXT_BOX, inside));
            }
            case "commentReference", "footnoteReference", "endnoteReference" ->
                Optional.ofNullable(notes.remove(name.replace("Reference", "") + attribute(element, "id")))
                        .ifPresent(asides::add);
            default -> appendChildren(element, text);
        }
    }

    /** A paragraph whose mark was deleted runs on into the next. */
    private void appendParagraph(Element paragraph, StringBuilder text) {
        int start = text.length();
        appendChildren(paragraph, text);
        if (text.length() > start && number(property(paragraph, "pPr", "numPr", "numId"), 0) > 0) {
            text.insert(start, "- ");
        }
        if (Stream.of("del", "moveFrom")
                .allMatch(it -> property(paragraph, "pPr", "rPr", it).isEmpty())) {
            text.append('\n');
        }
    }

    private void appendRun(Element run, StringBuilder text) {
        boolean struck = Stream.of("strike", "dstrike")
                .flatMap(it -> property(run, "rPr", it).stream())
                .anyMatch(it -> !attribute(it, "val").matches("0|false|off"));
        if (!struck) {
            appendChildren(run, text);
        } else if (textOf(run) instanceof String words && !words.isEmpty()) {
            asides.add(new Aside(Aside.Kind.STRUCK_OUT, words));
        }
    }

    /** The address follows the words, unless they are the address. */
    private void appendLink(Element link, StringBuilder text) {
        int start = text.length();
        appendChildren(link, text);
        String words = text.substring(start).strip();
        String address = links.getOrDefault(attribute(link, "id"), "");
        if (!address.isEmpty() && !words.isEmpty() && !(words.contains(".") && address.contains(words))) {
            text.append(" (").append(address).append(')');
        }
    }

    private static String symbol(String code) {
        if (EMPTY_BOXES.contains(code) || TICKS.contains(code)) {
            return TICKS.contains(code) ? "☒" : "☐";
        }
        return WordSymbols.toStandard(Character.toString(Integer.parseInt(code, 16)));
    }

    /** The outermost descendants with these names. */
    private static Stream<Element> find(Element parent, String... names) {
        List<String> wanted = List.of(names);
        return children(parent).flatMap(it -> wanted.contains(it.getLocalName()) ? Stream.of(it) : find(it, names));
    }

    private static Stream<Element> children(Element parent) {
        return elements(parent)
                .filter(it -> !SKIPPED.contains(it.getLocalName()))
                .filter(it -> switch (it.getLocalName()) {
                    case "tr" -> property(it, "trPr", "del").isEmpty();
                    case "tc" -> property(it, "tcPr", "cellDel").isEmpty();
                    case "sdt" -> property(it, "sdtPr", "showingPlcHdr").isEmpty();
                    default -> true;
                });
    }

    private static Stream<Element> elements(Element parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(Element.class::isInstance)
                .map(Element.class::cast);
    }

    private static Optional<Element> property(Element element, String... path) {
        Optional<Element> found = Optional.of(element);
        for (String name : path) {
            found = found.flatMap(parent -> elements(parent)
                    .filter(it -> it.getLocalName().equals(name))
                    .findFirst());
        }
        return found;
    }

    private static int number(Optional<Element> property, int otherwise) {
        return property.map(it -> NumberUtils.toInt(attribute(it, "val"), otherwise))
                .orElse(otherwise);
    }

    /** In any namespace. Empty if the element does not have it. */
    private static String attribute(Element element, String name) {
        return IntStream.range(0, element.getAttributes().getLength())
                .mapToObj(element.getAttributes()::item)
                .filter(it -> name.equals(it.getLocalName()))
                .map(Node::getNodeValue)
                .findFirst()
                .orElse("");
    }
}
