package org.hito.form;

import camundajar.impl.scala.Product;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A condition in FEEL, Camunda's expression language, that hides a form field when it is true. It may only compare
 * earlier fields of the same nesting level with constants. Loops, custom functions, clocks and paths into other values
 * are rejected, so that its cost is bounded and a client can evaluate it.
 */
public final class HideCondition {
    private static final int LONGEST = 1000;
    private static final int MOST_DECIDED = 500;
    private static final FeelEngineApi FEEL =
            FeelEngineBuilder.forJava().withEnabledExternalFunctions(false).build();
    private static final Map<String, HideCondition> PARSED = new ConcurrentHashMap<>();
    private static final Set<String> SYNTAX = Set.of(
            "Ref",
            "ConstString",
            "ConstNumber",
            "ConstBool",
            "ConstNull",
            "ConstList",
            "Equal",
            "Not",
            "LessThan",
            "LessOrEqual",
            "GreaterThan",
            "GreaterOrEqual",
            "Conjunction",
            "Disjunction",
            "In",
            "AtLeastOne",
            "UnaryTestExpression",
            "InputEqualTo",
            "InputLessThan",
            "InputLessOrEqual",
            "InputGreaterThan",
            "InputGreaterOrEqual",
            "InputInRange",
            "ConstRange",
            "ClosedConstRangeBoundary",
            "OpenConstRangeBoundary",
            "ArithmeticNegation",
            "FunctionInvocation",
            "PositionalFunctionParameters",
            "::",
            "Nil");
    private static final Set<String> FUNCTIONS = Set.of(
            "not", "count", "list contains", "contains", "starts with", "ends with", "string length", "is empty");

    private final String text;
    private final ParsedExpression expression;
    private final Set<String> reads;
    private final boolean namesNull;
    /** Caches the results, because FEEL is slow and rows and requests repeat the same few answers. */
    private final Map<Map<String, @Nullable Object>, Boolean> decided = new ConcurrentHashMap<>();

    private HideCondition(String text, ParsedExpression expression, Set<String> reads) {
        this.text = text;
        this.expression = expression;
        this.reads = Set.copyOf(reads);
        this.namesNull = namesNull(expression.expression());
    }

    /** @throws IllegalArgumentException with the reason, if the text is not a valid condition */
    static HideCondition parse(String text) {
        HideCondition known = PARSED.get(text);
        if (known == null) {
            known = read(text);
            PARSED.put(text, known);
        }
        return known;
    }

    private static HideCondition read(String text) {
        if (!text.startsWith("=")) {
            throw new InvalidHideCondition(SchemaErrorMessage.of("condition-start"));
        }
        if (text.length() > LONGEST) {
            throw new InvalidHideCondition(SchemaErrorMessage.of("condition-length", LONGEST));
        }
        var parsed = FEEL.parseExpression(text.substring(1).strip());
        if (parsed.isFailure()) {
            throw new InvalidHideCondition(
                    SchemaErrorMessage.of("condition-syntax", parsed.failure().message()));
        }
        Set<String> reads = new LinkedHashSet<>();
        collect(parsed.parsedExpression().expression(), reads);
        return new HideCondition(text, parsed.parsedExpression(), reads);
    }

    private static void collect(Object node, Set<String> reads) {
        if (!(node instanceof Product part)) {
            return;
        }
        if (!SYNTAX.contains(part.productPrefix())) {
            throw new InvalidHideCondition(SchemaErrorMessage.of("condition-construct", part.productPrefix()));
        }
        if (node instanceof Ref reference) {
            if (reference.names().size() != 1) {
                throw new InvalidHideCondition(SchemaErrorMessage.of("condition-level"));
            }
            reads.add(reference.names().head());
            return;
        }
        if (node instanceof FunctionInvocation call && !FUNCTIONS.contains(call.function())) {
            throw new InvalidHideCondition(SchemaErrorMessage.of(
                    "condition-function",
                    call.function(),
                    String.join(", ", FUNCTIONS.stream().sorted().toList())));
        }
        for (int i = 0; i < part.productArity(); i++) {
            collect(part.productElement(i), reads);
        }
    }

    private static boolean namesNull(Object node) {
        return node instanceof Product part
                && (part.productPrefix().equals("ConstNull")
                        || IntStream.range(0, part.productArity()).anyMatch(it -> namesNull(part.productElement(it))));
    }

    /** Returns the keys of the fields on the same level that the condition reads. */
    public Set<String> reads() {
        return reads;
    }

    /** The expression as written, with its leading {@code =}. */
    public String text() {
        return text;
    }

    /**
     * Decides as form-js does, which shows forms in Camunda Modeler.
     *
     * @param empty what form-js has in place of a missing answer, such as an empty text. A condition that names null was written for
     *     Hito, and gets null
     */
    boolean hides(ObjectNode level, ObjectNode empty) {
        Map<String, @Nullable Object> context = new HashMap<>();
        for (String key : reads) {
            JsonNode value = level.has(key) || namesNull ? level.get(key) : empty.get(key);
            context.put(key, value == null ? null : FeelValues.of(value));
        }
        Boolean known = decided.get(context);
        if (known != null) {
            return known;
        }
        boolean hides = evaluate(context);
        if (decided.size() < MOST_DECIDED && context.values().stream().allMatch(HideCondition::isSmall)) {
            decided.put(context, hides);
        }
        return hides;
    }

    private boolean evaluate(Map<String, @Nullable Object> context) {
        Exp whole = expression.expression();
        return namesNull
                ? Boolean.TRUE.equals(evaluate(whole, context))
                : new FormJsLogic(it -> evaluate(it, context)).hides(whole, text.substring(1));
    }

    private @Nullable Object evaluate(Exp part, Map<String, @Nullable Object> context) {
        var result = FEEL.evaluate(new ParsedExpression(part, text), context);
        return result.isSuccess() ? result.result() : null;
    }

    private static boolean isSmall(@Nullable Object value) {
        return value == null || value instanceof Boolean || (value instanceof String text && text.length() < 50);
    }
}
