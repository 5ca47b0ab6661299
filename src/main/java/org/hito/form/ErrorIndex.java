package org.hito.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.MessageSource;

/**
 * Indexes a form's error messages by field, and builds the error summary in page order, with errors that have no field last.
 * A field with an ambiguous label is prefixed with its group. A label that its group or row already has is not repeated.
 */
final class ErrorIndex {
    private final Map<String, String> messages = new LinkedHashMap<>();

    ErrorIndex(List<FieldError> errors, MessageSource source, Locale locale) {
        errors.forEach(error -> messages.putIfAbsent(error.field(), error.message(source, locale)));
    }

    String at(String name) {
        return messages.getOrDefault(name, "");
    }

    List<FormView.ErrorLine> lines(List<ViewNode> nodes, FormSchema schema) {
        List<FormView.ErrorLine> lines = new ArrayList<>();
        Map<String, String> left = new LinkedHashMap<>(messages);
        collect(nodes, new Place("", "", "", shared(nodes)), lines, left);
        left.forEach((field, message) -> lines.add(new FormView.ErrorLine(
                "", schema.field(field).map(FormField::label).orElse(field), message)));
        return lines;
    }

    /**
     * The position of a field in the form.
     *
     * @param row the numbered name of the enclosing row; empty if there is none
     * @param parent the label of the enclosing group or row, without a prefix or number
     * @param qualifiedParent the same as the summary shows it
     * @param shared the labels that several fields there have in common
     */
    private record Place(String row, String parent, String qualifiedParent, Set<String> shared) {

        String qualifiedLabel(ViewNode node) {
            if (node.label().equalsIgnoreCase(parent)) {
                return qualifiedParent;
            }
            String prefix = shared.contains(node.label()) ? qualifiedParent : row;
            return prefix.isEmpty() ? node.label() : prefix + ": " + node.label();
        }

        Place in(ViewNode group) {
            return group.label().isBlank() ? this : new Place(row, group.label(), qualifiedLabel(group), shared);
        }
    }

    private static Set<String> shared(List<ViewNode> nodes) {
        Set<String> once = new HashSet<>();
        return named(nodes).map(ViewNode::label).filter(it -> !once.add(it)).collect(Collectors.toSet());
    }

    private static Stream<ViewNode> named(List<ViewNode> nodes) {
        return nodes.stream()
                .filter(it -> !it.hidden())
                .flatMap(it -> Stream.concat(Stream.of(it), named(it.children())));
    }

    private void collect(List<ViewNode> nodes, Place place, List<FormView.ErrorLine> lines, Map<String, String> left) {
        for (ViewNode node : nodes) {
            line(node.name(), node.id(), place.qualifiedLabel(node), node.hidden(), lines, left);
            collect(node.children(), place.in(node), lines, left);
            for (ViewNode.ViewRow row : node.rows()) {
                String noun = node.rowName().isEmpty() ? node.label() : node.rowName();
                String name = noun + " " + row.number();
                line(row.name(), row.id(), name, false, lines, left);
                collect(row.children(), new Place(name, noun, name, shared(row.children())), lines, left);
            }
        }
    }

    private static void line(
            String name,
            String id,
            String label,
            boolean hidden,
            List<FormView.ErrorLine> lines,
            Map<String, String> left) {
        String message = hidden ? null : left.remove(name);
        if (message != null) {
            lines.add(new FormView.ErrorLine(id, label, message));
        }
    }
}
