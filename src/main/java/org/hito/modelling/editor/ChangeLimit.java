package org.hito.modelling.editor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.FormSchema;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes the number in a process condition that compares a form answer with a limit. */
@Component
@Order(4)
class ChangeLimit implements GuidedChange {

    private static final Pattern LIMIT = Pattern.compile("(\\w+) ([<>]=?) (-?\\d{1,15}(?:\\.\\d{1,6})?)");

    private final DraftTexts texts;
    private final AnswerConditions conditions;

    ChangeLimit(DraftTexts texts, AnswerConditions conditions) {
        this.texts = texts;
        this.conditions = conditions;
    }

    @Override
    public String key() {
        return "limit";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    @Override
    public List<Item> items(DraftFile file) {
        ProcessGraph graph = texts.graph(file);
        List<Item> items = new ArrayList<>();
        for (Element flow : graph.model().all("sequenceFlow")) {
            Matcher limit = LIMIT.matcher(ProcessGraph.condition(flow));
            if (file.isOwn() && limit.matches()) {
                Locale locale = LocaleContextHolder.getLocale();
                compared(file, limit)
                        .ifPresent(it -> items.add(new Item(
                                ModelXml.id(flow),
                                it.question().in(locale) + " "
                                        + label(limit.group(2), new BigDecimal(limit.group(3)))
                                                .in(locale),
                                graph.name(graph.target(flow)).in(locale))));
            }
        }
        return items;
    }

    @Override
    public Prompt prompt(DraftFile file, String flow) {
        MatchResult limit = limit(texts.graph(file).node(flow));
        BigDecimal current = new BigDecimal(limit.group(3));
        FormSchema form = ChangeThreshold.form(texts, current).without("rules");
        return new Prompt(
                compared(file, limit)
                        .flatMap(it -> it.field().currency())
                        .map(form::inUnit)
                        .orElse(form),
                JsonNodeFactory.instance.objectNode().put("value", current));
    }

    private Optional<AnswerConditions.Offer> compared(DraftFile file, MatchResult limit) {
        return conditions.all(file).stream()
                .filter(it -> it.expression().equals(limit.group(1) + " >="))
                .findFirst();
    }

    @Override
    public DraftFile apply(DraftFile file, String id, ObjectNode answers) {
        ProcessGraph graph = texts.graph(file);
        Element flow = graph.node(id);
        MatchResult limit = limit(flow);
        set(graph, flow, limit.group(1), limit.group(2), answers.path("value").decimalValue());
        return texts.withGraph(file, graph);
    }

    /** Sets the condition of a flow, and a label that shows it. */
    static Element set(ProcessGraph graph, Element flow, String key, String operator, BigDecimal number) {
        String condition =
                key + " " + operator + " " + number.stripTrailingZeros().toPlainString();
        return graph.setCondition(flow, condition, label(operator, number));
    }

    private static BilingualText label(String operator, BigDecimal number) {
        String sign = operator.replace(">=", "≥").replace("<=", "≤");
        return BilingualText.same(sign).followedBy(number);
    }

    private static MatchResult limit(Element flow) {
        return LIMIT.matcher(ProcessGraph.condition(flow)).results().findFirst().orElseThrow();
    }
}
