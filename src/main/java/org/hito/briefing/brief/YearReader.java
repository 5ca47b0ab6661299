package org.hito.briefing.brief;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.VisibleYears;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Extracts the facts for a council member's voting brief from an annual plan or report. The risks that it lists are the weak
 * sustainability factors and the unfinished actions of a report.
 */
@Component
class YearReader implements SubmissionReader {

    private static final Pattern YEAR_DOCUMENT = Pattern.compile("/years/(\\d{4})/");

    private final VisibleYears years;
    private final RoundAccess rounds;
    private final JsonMapper json;
    private final BriefTexts texts;
    private final RoundList roundList;

    YearReader(VisibleYears years, RoundAccess rounds, JsonMapper json, BriefTexts texts, RoundList roundList) {
        this.years = years;
        this.rounds = rounds;
        this.json = json;
        this.texts = texts;
        this.roundList = roundList;
    }

    @Override
    public ItemKind kind() {
        return ItemKind.YEAR;
    }

    @Override
    public Optional<Facts> read(Item item, UUID initiative) {
        return years.of(initiative).stream()
                .filter(operatingYear -> yearOf(item).equals(Optional.of(operatingYear.number())))
                .findFirst()
                .map(years::documents)
                .flatMap(all -> all.stream()
                        .filter(it -> item.id().equals(it.item()))
                        .findFirst()
                        .map(it -> facts(it, all)));
    }

    /** The year of a plan, an amendment or an annual report. Empty for other matters. */
    static Optional<Integer> yearOf(Item item) {
        return item.papers().stream()
                .flatMap(it -> YEAR_DOCUMENT.matcher(it.href()).results())
                .map(it -> Integer.valueOf(it.group(1)))
                .findFirst();
    }

    private Facts facts(YearDocument document, List<YearDocument> all) {
        YearView year = view(document);
        List<YearDocument> sameKind =
                all.stream().filter(it -> it.kind() == document.kind()).toList();
        Previous previous = sameKind.stream()
                .filter(it -> it.item() != null && it.number() < document.number())
                .filter(it -> roundList.isDecided(Objects.requireNonNull(it.item())))
                .max(Comparator.comparingInt(YearDocument::number))
                .map(it -> Previous.of(Objects.requireNonNull(it.item()), values(view(it)), values(year), List.of()))
                .filter(it -> rounds.mayReadDocuments(it.item()))
                .orElse(null);
        List<Line> cost = cost(year)
                .map(it -> List.of(Line.of(texts.get("brief.plan-cost"), texts.pesos(it))))
                .orElse(List.of());
        return new Facts(
                cost,
                List.of(),
                SubmissionReader.outdated(year.steps()),
                risks(year, document.kind()),
                request -> sameKind.stream().anyMatch(it -> request.id().equals(it.request())),
                previous);
    }

    private static Optional<BigDecimal> cost(YearView year) {
        return year.actions().stream()
                .flatMap(it -> Stream.ofNullable(it.money()))
                .reduce(BigDecimal::add);
    }

    private List<Line> risks(YearView year, YearDocument.Kind kind) {
        return Stream.concat(
                        year.factors().stream()
                                .filter(it -> it.rating().equals("POOR"))
                                .map(it -> Line.of(texts.get("operation.factor." + it.factor()), it.evidence())),
                        year.actions().stream()
                                .filter(it -> kind == YearDocument.Kind.REPORT && !it.done())
                                .map(it -> Line.of(texts.get("brief.unfinished", it.progress()), it.name())))
                .toList();
    }

    private LabelledValues values(YearView year) {
        LabelledValues values = new LabelledValues();
        values.add(texts.get("project.objective"), year.goal());
        values.add(texts.get("operation.summary"), year.summary());
        values.add(texts.get("brief.plan-cost"), texts.pesos(cost(year).orElse(null)));
        year.actions()
                .forEach(it -> values.addRow(
                        texts.get("operation.action"),
                        it.name(),
                        texts.get("StrategicAxis." + it.axis()),
                        it.deliverable(),
                        it.owner(),
                        texts.get("operation.from-to", texts.day(it.start()), texts.day(it.end())),
                        texts.pesos(it.money()),
                        texts.labelled("project.indicator", it.indicator()),
                        texts.labelled("project.baseline", texts.number(it.baseline())),
                        texts.labelled(
                                "brief.field.after",
                                year.awaited(it).stream().map(YearAction::name).collect(Collectors.joining("; "))),
                        texts.labelled("operation.progress", it.progress() + " %"),
                        Objects.toString(it.note(), "")));
        year.quarters().forEach(it -> values.add(texts.get(it.textKey()), it.summary()));
        year.factors()
                .forEach(it -> values.addRow(
                        texts.get("operation.factors"),
                        texts.get("operation.factor." + it.factor()),
                        texts.get("operation.rating." + it.rating()),
                        it.evidence()));
        YearView.Evaluation evaluation = year.evaluation();
        if (evaluation != null) {
            values.add(texts.get("brief.field.achieved"), texts.get("operation.achieved." + evaluation.achieved()));
            values.add(texts.get("health.dimension.RESULTS"), evaluation.results());
            values.add(texts.get("project.report.lessons"), evaluation.lessons());
        }
        return values;
    }

    private YearView view(YearDocument document) {
        return json.readValue(document.content(), YearView.class);
    }
}
