package org.hito.assessment.questionnaire;

import java.io.StringReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.InvalidData;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Reads a YAML file and collects its errors with their lines. It only builds the node tree, so no tag can create an object. */
final class YamlFile {

    private static final int MAX_ERRORS = 100;
    private static final int MAX_SCALAR = 200;

    private final MessageSource texts;
    private final Map<Integer, List<InvalidData.Error>> errorsByLine = new TreeMap<>();

    YamlFile(MessageSource texts) {
        this.texts = texts;
    }

    Value parse(String source) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(0);
        int line = 0;
        try {
            if (new Yaml(options).compose(new StringReader(source)) instanceof MappingNode root) {
                return new Value(root, "", 0);
            }
            new Value(null, "", line).reject("type", "file");
        } catch (YAMLException malformed) {
            if (malformed instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
                line = marked.getProblemMark().getLine();
            }
            new Value(null, "", line).reject("type", malformed instanceof MarkedYAMLException ? "syntax" : "file");
        }
        throw failure();
    }

    void requireValid() {
        if (!errorsByLine.isEmpty()) {
            throw failure();
        }
    }

    private InvalidQuestionnaire failure() {
        return new InvalidQuestionnaire(errorsByLine.values().stream()
                .flatMap(List::stream)
                .limit(MAX_ERRORS)
                .toList());
    }

    /** A node, or the place of a missing one. A method that rejects the value returns an empty result. */
    final class Value {

        private final @Nullable Node node;
        private final String path;
        private final int line;

        private Value(@Nullable Node node, String path, int parentLine) {
            this.node = node;
            this.path = path;
            this.line = node == null ? parentLine : node.getStartMark().getLine();
        }

        boolean isPresent() {
            return node != null;
        }

        boolean isMapping() {
            return node instanceof MappingNode;
        }

        Value get(String key) {
            return child(
                    key,
                    tuples().filter(it -> keyOf(it).equals(key))
                            .map(NodeTuple::getValueNode)
                            .findFirst()
                            .orElse(null));
        }

        /** The same value, which errors call by another path. */
        Value named(String name) {
            return new Value(node, name, line);
        }

        /** The keys of an optional mapping. Unknown and repeated keys are rejected. */
        Set<String> keys(Collection<String> allowed) {
            if (isPresent() && tuples().findAny().isEmpty()) {
                reject("type", "mapping", String.join(", ", allowed));
            }
            Set<String> keys = new LinkedHashSet<>();
            tuples().forEach(tuple -> {
                Value key = child(keyOf(tuple), tuple.getKeyNode());
                if (key.oneOf(allowed).isPresent() && !keys.add(keyOf(tuple))) {
                    key.reject("unique", "repeated");
                }
            });
            return keys;
        }

        /** The elements of a list. Anything else is a list of one. */
        List<Value> list(int max) {
            if (!(node instanceof SequenceNode sequence)) {
                return List.of(this);
            }
            List<Node> elements = sequence.getValue();
            if (elements.isEmpty() || elements.size() > max) {
                reject("max", "list", max);
                return List.of();
            }
            return IntStream.range(0, elements.size())
                    .mapToObj(it -> new Value(elements.get(it), path + "[" + it + "]", line))
                    .toList();
        }

        Optional<String> text() {
            return text(MAX_SCALAR);
        }

        Optional<String> text(int max) {
            String text = node instanceof ScalarNode scalar ? clean(scalar) : "";
            if (text.isEmpty()) {
                return reject("required", "required");
            }
            return text.length() > max ? reject("maxLength", "length", max) : Optional.of(text);
        }

        Optional<String> matching(String pattern, String error) {
            return text().flatMap(it -> it.matches(pattern) ? Optional.of(it) : reject("pattern", error));
        }

        Optional<BigDecimal> number() {
            // In Spanish, 1.000 is a thousand. It is rejected rather than read as one.
            return matching("-?(?![1-9]\\d{0,2}\\.\\d{3}$)\\d{1,18}(\\.\\d{1,6})?", "number")
                    .map(BigDecimal::new);
        }

        Optional<String> oneOf(Collection<String> allowed) {
            return text().flatMap(it -> allowed.contains(it)
                    ? Optional.of(it)
                    : reject("option", "unknown", it, String.join(", ", allowed)));
        }

        /** A constant, written in lower case. */
        <E extends Enum<E>> Optional<E> oneOf(E[] constants) {
            List<String> names = Stream.of(constants)
                    .map(it -> it.name().toLowerCase(Locale.ROOT))
                    .toList();
            return oneOf(names).map(it -> constants[names.indexOf(it)]);
        }

        <T> Optional<T> reject(String code, String error, Object... arguments) {
            Locale locale = LocaleContextHolder.getLocale();
            String fix = texts.getMessage("questionnaire.error." + error, arguments, locale);
            String message = texts.getMessage("questionnaire.error", new Object[] {line + 1, fix}, locale);
            errorsByLine
                    .computeIfAbsent(line, it -> new ArrayList<>())
                    .add(new InvalidData.Error(path.isEmpty() ? "file" : path, code, message));
            return Optional.empty();
        }

        private Stream<NodeTuple> tuples() {
            return node instanceof MappingNode mapping ? mapping.getValue().stream() : Stream.empty();
        }

        private Value child(String key, @Nullable Node child) {
            return new Value(child, path.isEmpty() ? key : path + "." + key, line);
        }
    }

    private static String keyOf(NodeTuple tuple) {
        return tuple.getKeyNode() instanceof ScalarNode key && key.getValue().length() <= MAX_SCALAR ? clean(key) : "";
    }

    /** Escapes can produce characters that the database does not store. */
    private static String clean(ScalarNode scalar) {
        return scalar.getValue().replaceAll("[\\p{Cc}\\p{Cs}]+", " ").strip();
    }
}
